package dev.seedlog.real.s3;

import dev.seedlog.real.store.BlockingStore;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Authenticator;
import java.net.HttpURLConnection;
import java.net.PasswordAuthentication;
import java.net.ProtocolException;
import java.net.SocketTimeoutException;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.SdkHttpResponse;

/**
 * An HTTP client for the AWS SDK that uses {@link HttpURLConnection} with large writes. The SDK's equivalent client
 * makes a system call for every 8 KiB of request body, which adds about 50% to the CPU time of uploads.
 *
 * <p>A server may close a pooled connection without notice, as MinIO does after it rejects a conditional write. The
 * next request on that connection fails, and the client cannot tell whether the server processed the request. The JDK
 * repeats a GET or DELETE once, and tests the connection before a POST. This class handles PUT requests:
 * <ul>
 * <li>An unconditional PUT is idempotent, so it is repeated once on a new connection.
 * <li>A conditional PUT is never repeated: if the first attempt succeeded, the second attempt would wrongly report that
 *     nothing was written. Instead, a conditional PUT always uses a new connection. There is about one such request per
 *     uploaded segment.
 * </ul>
 */
final class BulkHttpClient implements SdkHttpClient {
    private final int timeoutMs;

    BulkHttpClient(int timeoutMs) {
        this.timeoutMs = timeoutMs;
    }

    @Override
    public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
        return new Exchange(request);
    }

    @Override
    public void close() {
        // The JDK owns the idle connections, and closes them after some seconds.
    }

    /**
     * Keeps a request off the pooled connections. The JDK has no option for this, but it never shares a connection
     * between authenticator instances. Proxy credentials still come from the default authenticator.
     */
    private static final class UnsharedAuthenticator extends Authenticator {
        @Override
        protected @Nullable PasswordAuthentication getPasswordAuthentication() {
            return requestPasswordAuthentication(getRequestingHost(), getRequestingSite(), getRequestingPort(),
                    getRequestingProtocol(), getRequestingPrompt(), getRequestingScheme(), getRequestingURL(),
                    getRequestorType());
        }
    }

    /** One HTTP request and its response. On timeout, the SDK aborts the exchange from another thread. */
    private final class Exchange implements ExecutableHttpRequest {
        private final HttpExecuteRequest request;
        private volatile HttpURLConnection connection;
        private volatile boolean isAborted;

        private Exchange(HttpExecuteRequest request) {
            this.request = request;
            this.connection = open(request);
        }

        private static HttpURLConnection open(HttpExecuteRequest request) {
            try {
                return (HttpURLConnection) request.httpRequest().getUri().toURL().openConnection();
            } catch (IOException e) {
                throw S3Errors.of(e);
            }
        }

        @Override
        public HttpExecuteResponse call() throws IOException {
            SdkHttpRequest head = request.httpRequest();
            if (head.method() != SdkHttpMethod.PUT) {
                return attempt();
            }
            if (head.firstMatchingHeader("If-Match").or(() -> head.firstMatchingHeader("If-None-Match")).isPresent()) {
                return attemptOnNewConnection();
            }
            try {
                return attempt();
            } catch (IOException e) {
                connection.disconnect();
                connection = open(request);
                if (isAborted || e instanceof SocketTimeoutException) {
                    throw e;
                }
                return attemptOnNewConnection();
            }
        }

        private HttpExecuteResponse attemptOnNewConnection() throws IOException {
            connection.setAuthenticator(new UnsharedAuthenticator());
            connection.setRequestProperty("Connection", "close");
            return attempt();
        }

        private HttpExecuteResponse attempt() throws IOException {
            SdkHttpRequest head = request.httpRequest();
            connection.setConnectTimeout(timeoutMs);
            connection.setReadTimeout(timeoutMs);
            connection.setInstanceFollowRedirects(false);
            connection.setRequestMethod(head.method().name());
            connection.setRequestProperty("Accept", "*/*");
            head.forEachHeader((name, values) -> connection.setRequestProperty(name, String.join(",", values)));
            if (head.method() == SdkHttpMethod.PUT || head.method() == SdkHttpMethod.POST) {
                // With a fixed length, the JDK neither buffers the body nor repeats the request.
                connection.setFixedLengthStreamingMode(
                        Long.parseLong(head.firstMatchingHeader("Content-Length").orElse("0")));
                connection.setDoOutput(true);
                try {
                    send(request.contentStreamProvider().orElse(InputStream::nullInputStream));
                } catch (ProtocolException e) {
                    // The object store sent an error instead of "100 Continue". The JDK drops the body.
                    return HttpExecuteResponse.builder().response(responseHead()).build();
                }
            }
            SdkHttpResponse response = responseHead();
            InputStream body = response.statusCode() < HttpURLConnection.HTTP_BAD_REQUEST ? connection.getInputStream()
                    : connection.getErrorStream();
            return HttpExecuteResponse.builder().response(response)
                    .responseBody(body == null ? null : AbortableInputStream.create(body, this)).build();
        }

        private void send(ContentStreamProvider body) throws IOException {
            try (InputStream in = body.newStream(); OutputStream out = connection.getOutputStream()) {
                byte[] piece = new byte[BlockingStore.MAX_IO_BYTES];
                for (int length = in.read(piece); length >= 0; length = in.read(piece)) {
                    out.write(piece, 0, length);
                }
            }
        }

        private SdkHttpResponse responseHead() throws IOException {
            SdkHttpResponse.Builder response = SdkHttpResponse.builder().statusCode(connection.getResponseCode());
            connection.getHeaderFields().forEach((name, values) -> {
                // The status line has no name.
                if (name != null) {
                    response.putHeader(name, values);
                }
            });
            return response.build();
        }

        @Override
        public void abort() {
            isAborted = true;
            connection.disconnect();
        }
    }
}
