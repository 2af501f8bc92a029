package dev.seedlog.real.network;

import dev.seedlog.base.config.security.DocumentAddress;
import dev.seedlog.env.DocumentHandler;
import dev.seedlog.real.base.HelperThreads;
import dev.seedlog.real.base.Inbox;
import dev.seedlog.real.tls.TlsContext;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.concurrent.ThreadPoolExecutor;
import javax.net.ssl.HttpsURLConnection;

/** Reads small documents from files and web URLs on a background thread, which starts on first use. */
final class Documents {

    private static final int MAX_BYTES = 1024 * 1024;

    private final ThreadPoolExecutor thread;

    Documents(String nodeName) {
        thread = HelperThreads.single(nodeName + "-documents");
    }

    /** Reads a document. The result arrives in the shard's network phase. */
    void read(DocumentAddress address, Inbox inbox, DocumentHandler handler) {
        read(address, connection -> {}, inbox, handler);
    }

    /** Sends a form and reads the response. */
    void post(DocumentAddress address, String authorization, String form, Inbox inbox, DocumentHandler handler) {
        read(address, connection -> {
            connection.setRequestProperty("Accept", "application/json");
            connection.setRequestProperty("Authorization", authorization);
            connection.setRequestProperty("Content-Type", "application/x-www-form-urlencoded");
            connection.setDoOutput(true);
            try (OutputStream out = connection.getOutputStream()) {
                out.write(form.getBytes(StandardCharsets.UTF_8));
            }
        }, inbox, handler);
    }

    /** Supplies the parts of an HTTP request other than the URL. */
    private interface Request {
        void send(URLConnection connection) throws IOException;
    }

    private void read(DocumentAddress address, Request request, Inbox inbox, DocumentHandler handler) {
        thread.execute(() -> {
            Runnable result;
            try {
                byte[] content = read(address, request);
                result = () -> handler.onDocument(content);
            } catch (IOException | GeneralSecurityException | RuntimeException e) {
                String reason = address + ": " + e.getClass().getSimpleName() + ": " + e.getMessage();
                result = () -> handler.onFailure(reason);
            }
            inbox.post(result);
        });
    }

    private static byte[] read(DocumentAddress address, Request request) throws IOException, GeneralSecurityException {
        URLConnection connection = URI.create(address.url()).toURL().openConnection();
        if (address.tls() != null && connection instanceof HttpsURLConnection secure) {
            secure.setSSLSocketFactory(TlsContext.socketFactory(address.tls()));
        }
        // The limits are sasl.login.connect.timeout.ms and sasl.login.read.timeout.ms.
        connection.setConnectTimeout(address.connectTimeoutMs());
        connection.setReadTimeout(address.readTimeoutMs());
        request.send(connection);
        try (InputStream in = connection.getInputStream()) {
            byte[] content = in.readNBytes(MAX_BYTES + 1);
            if (content.length > MAX_BYTES) {
                throw new IOException("more than " + MAX_BYTES + " bytes");
            }
            return content;
        }
    }

    void stop() {
        // Does not wait, since the result is no longer needed.
        thread.shutdown();
    }
}
