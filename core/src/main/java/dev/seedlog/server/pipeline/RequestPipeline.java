package dev.seedlog.server.pipeline;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.env.CloseReason;
import dev.seedlog.env.RequestFailures;
import dev.seedlog.request.RequestContext;
import dev.seedlog.request.RequestOrigin;
import dev.seedlog.request.SaslAuthenticator;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireFormatException;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.WireReader;
import dev.seedlog.wire.message.ApiVersionsResponse;
import dev.seedlog.wire.message.RequestHeader;
import java.util.List;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Decodes request frames and dispatches them to their API handlers. The pipeline reads the header
 * ({@link RequestFrame}), checks that the connection is authenticated ({@link AuthenticationStage}) and decodes the
 * body. The request then passes through a chain that is built once per API: {@link QuotaStage}, {@link
 * AuthorizationStage}, routing to the owning shard, and finally the handler.
 *
 * <p>As in Kafka, the connection is closed if a request has an unknown API key, an unsupported version or a malformed
 * body. The exception is an unsupported version of ApiVersions, which a newer client may send: it gets a version 0
 * response listing the supported ApiVersions range (KIP-511). Trailing bytes after the request body are ignored.
 */
public final class RequestPipeline {

    /** A request is handled in one event loop iteration, and each element of its arrays takes a few microseconds. */
    private static final int MAX_ELEMENTS = 250_000;

    private final ApiTable apis;
    private final RequestFailures failures;
    private final WireReader reader;
    private @Nullable RequestFrame frame;

    /** Rows may still be added to the table. */
    public RequestPipeline(ApiTable apis, RequestFailures failures) {
        this.apis = apis;
        this.reader = apis.dialect().newReader();
        this.failures = failures;
    }

    /** The unexpected exceptions of the requests. */
    public RequestFailures failures() {
        return failures;
    }

    /**
     * Handles a frame.
     *
     * @return false if the connection was closed
     */
    public boolean serve(RequestOrigin connection, DirectBuffer buffer, int offset, int lengthBytes) {
        try {
            frame = new RequestFrame(buffer, offset, lengthBytes);
            serve(connection, frame);
        } catch (InvalidRequestException e) {
            connection.reject(String.valueOf(e.getMessage()));
        } finally {
            frame = null;
            reader.wrap(BufferSlice.EMPTY);
        }
        return !connection.closed();
    }

    private void serve(RequestOrigin connection, RequestFrame request) {
        Api api = Api.forId(request.apiKey());
        ApiTable.Row<?> row = api == null ? null : apis.find(api);
        if (row == null) {
            throw new InvalidRequestException("API key " + request.apiKey() + " is not served");
        }
        if (!AuthenticationStage.allows(connection, requireNonNull(api))) {
            throw new InvalidRequestException(api + " requires authentication");
        }
        if (row.definition().serves(request.version())) {
            decode(connection, row, request);
        } else if (api == Api.API_VERSIONS) {
            RequestContext context = new RequestContext(connection, api, RequestHeader.builder()
                    .requestApiKey(api.id()).correlationId(request.correlationId()).build());
            connection.begin(context);
            SaslAuthenticator authentication = connection.authentication();
            if (authentication == null) {
                context.respond(unsupportedVersion(row.definition()));
            } else {
                authentication.apiVersions(context, unsupportedVersion(row.definition()));
            }
        } else {
            throw new InvalidRequestException("version " + request.version() + " of " + api + " is not served");
        }
    }

    /** Includes the supported versions of ApiVersions, so that the client can retry. */
    private static ApiVersionsResponse unsupportedVersion(ApiDefinition<?> served) {
        return ApiVersionsResponse.builder().errorCode(ErrorCode.UNSUPPORTED_VERSION.code())
                .apiKeys(List.of(ApiVersionsResponse.ApiVersion.builder().apiKey(served.api().id())
                        .minVersion(served.lowestVersion()).maxVersion(served.highestVersion()).build()))
                .build();
    }

    private <Q extends WireMessage> void decode(RequestOrigin connection, ApiTable.Row<Q> row, RequestFrame request) {
        Api api = row.definition().api();
        RequestHeader header;
        Q body;
        try {
            reader.wrap(request.buffer(), request.offset(), request.lengthBytes())
                    .limitMemory(connection.maxRequestBytes()).limitElements(MAX_ELEMENTS);
            header = RequestHeader.read(reader, api.requestHeaderVersion(request.version()));
            // As in Kafka, bytes after the body are ignored: librdkafka 2.1 and later appends some to Metadata
            // requests.
            body = row.definition().reader().read(reader, request.version());
        } catch (WireFormatException e) {
            throw new InvalidRequestException(
                    "a " + api + " request of version " + request.version() + " is malformed: " + e.getMessage());
        }
        RequestContext context = new RequestContext(connection, api, header, request.lengthBytes());
        connection.begin(context);
        context.hold(reader.memoryBytes());
        handle(context, row, body);
    }

    /**
     * Handles a request that another shard has decoded.
     *
     * @throws IllegalArgumentException if this shard has no handler for it
     */
    public void serve(RequestOrigin origin, RequestHeader header, WireMessage request) {
        Api api = requireNonNull(Api.forId(header.requestApiKey()));
        ApiTable.Row<?> row = apis.find(api);
        if (row == null) {
            throw new IllegalArgumentException(api + " is not served on this shard");
        }
        RequestContext context = new RequestContext(origin, api, header);
        origin.begin(context);
        handleUnchecked(context, row, request);
    }

    /**
     * Rejects a request of which only the first bytes were kept. A response must name all partitions of its request, so
     * only a produce for one partition gets MESSAGE_TOO_LARGE. Any other request ends its connection.
     */
    public void rejectDropped(RequestOrigin connection, BufferSlice head) {
        ApiTable.Row<?> row = apis.find(Api.PRODUCE);
        DroppedProduce produce = DroppedProduce.read(head);
        if (row == null || produce == null || !connection.isAuthenticated()
                || !row.definition().serves(produce.header().requestApiVersion())) {
            connection.close(CloseReason.OVER_LIMIT);
        } else {
            RequestContext context = new RequestContext(connection, Api.PRODUCE, produce.header());
            connection.begin(context);
            context.respond(produce.rejection());
        }
    }

    /** The current frame; valid during the handler's call. */
    public BufferSlice frame() {
        return requireNonNull(frame).bytes();
    }

    /** The API determines the type of the request. */
    @SuppressWarnings("unchecked")
    private <Q extends WireMessage> void handleUnchecked(RequestContext context, ApiTable.Row<Q> row,
            WireMessage request) {
        handle(context, row, (Q) request);
    }

    private <Q extends WireMessage> void handle(RequestContext context, ApiTable.Row<Q> row, Q request) {
        context.whenFailed(failures, () -> row.definition().failure()
                .of(request, context.version(), ErrorCode.UNKNOWN_SERVER_ERROR));
        context.resume(() -> requireNonNull(row.handler()).handle(context, request));
    }
}
