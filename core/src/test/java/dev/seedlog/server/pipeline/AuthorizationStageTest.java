package dev.seedlog.server.pipeline;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.seedlog.env.CloseReason;
import dev.seedlog.env.UnexpectedFailures;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.security.AclOperation;
import dev.seedlog.metadata.security.ResourceType;
import dev.seedlog.request.Principal;
import dev.seedlog.request.RequestHandler;
import dev.seedlog.request.grant.Authorizer;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.HeartbeatRequest;
import dev.seedlog.wire.message.HeartbeatResponse;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class AuthorizationStageTest {

    private static final HeartbeatRequest REQUEST = HeartbeatRequest.builder().groupId("payments").build();

    private final ApiTable apis = new ApiTable();
    private final FakeClient client = new FakeClient();
    private final List<String> asked = new ArrayList<>();

    private void serve(ApiRow<HeartbeatRequest> row) {
        row.handledBy((context, request) -> context.respond(HeartbeatResponse.builder().build()));
    }

    private ApiRow<HeartbeatRequest> row() {
        return apis.serve(Api.HEARTBEAT, HeartbeatRequest::read)
                .failsWith((request, version, error) -> HeartbeatResponse.builder().errorCode(error.code()).build());
    }

    private void ask(boolean allowed) {
        ApiTable checked = new ApiTable();
        checked.addAll(apis.definitions(), apis, new AuthorizationStage((who, type, name) -> {
            asked.add(who.principal().name() + " " + type + " " + name);
            return allowed ? AclOperation.READ.bit() : AclOperation.DESCRIBE.bit();
        }, () -> MetadataImage.EMPTY));
        new RequestPipeline(checked, UnexpectedFailures.forbidden()).serve(client.origin(Principal.ANONYMOUS),
                client.ask(Api.HEARTBEAT, 4).header(), REQUEST);
    }

    private int error() {
        return ((HeartbeatResponse) client.response).errorCode();
    }

    @Test
    void theAuthorizerChecksTheResourceOfTheRequest() {
        serve(row().needs(AclOperation.READ, ResourceType.GROUP, HeartbeatRequest::groupId));
        ask(true);
        assertEquals(0, error());
        assertEquals(List.of("ANONYMOUS GROUP payments"), asked);
    }

    @Test
    void aRequestThatIsNotAllowedGetsTheErrorOfItsResource() {
        serve(row().needs(AclOperation.READ, ResourceType.GROUP, HeartbeatRequest::groupId));
        ask(false);
        assertEquals(ErrorCode.GROUP_AUTHORIZATION_FAILED.code(), error());
        serve(row().needs(AclOperation.ALTER, ResourceType.CLUSTER));
        ask(false);
        assertEquals(ErrorCode.CLUSTER_AUTHORIZATION_FAILED.code(), error());
    }

    @Test
    void aRowThatSaysNothingAboutPermissionsIsRejected() {
        assertThrows(IllegalStateException.class, () -> serve(row()));
        serve(row().needsNoPermission());
        ask(false);
        assertEquals(0, error());
    }

    @Test
    void onlyNeededPermissionsAreChecked() {
        serve(row().needs(AclOperation.WRITE, ResourceType.TRANSACTIONAL_ID, request -> null));
        ask(false);
        assertEquals(0, error());
        assertEquals(List.of(), asked);
    }

    @Test
    void aRequestWithoutAPlaceForTheErrorEndsItsConnection() {
        apis.serve(Api.HEARTBEAT, HeartbeatRequest::read).needs(AclOperation.ALTER, ResourceType.CLUSTER)
                .handledBy((context, request) -> context.respondNothing());
        ask(false);
        assertNull(client.response);
        assertEquals(CloseReason.PROTOCOL_ERROR, client.closedWhy);
    }

    @Test
    void withoutAnythingToCheckTheHandlerIsCalledDirectly() {
        serve(row().needs(AclOperation.ALTER, ResourceType.CLUSTER));
        ApiTable unchecked = new ApiTable();
        unchecked.addAll(apis.definitions(), apis, new AuthorizationStage(Authorizer.NONE, () -> MetadataImage.EMPTY));
        assertSame(handler(apis), handler(unchecked));
        serve(row().needs(AclOperation.READ, ResourceType.TOPIC));
        unchecked.addAll(apis.definitions(), apis,
                new AuthorizationStage((who, type, name) -> 0, () -> MetadataImage.EMPTY));
        assertSame(handler(apis), handler(unchecked), "topics are allowed or denied one by one");
    }

    private static RequestHandler<?> handler(ApiTable table) {
        assertNotNull(table.find(Api.HEARTBEAT));
        return table.find(Api.HEARTBEAT).handler();
    }
}
