package dev.seedlog.sim.workload.hostile;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.client.admin.AclCalls;
import dev.seedlog.env.event.Subject;
import dev.seedlog.metadata.security.AclBinding;
import dev.seedlog.metadata.security.AclOperation;
import dev.seedlog.metadata.security.ResourceType;
import dev.seedlog.sim.workload.acl.WorkloadAcls;
import dev.seedlog.sim.workload.history.RunSituation;
import dev.seedlog.sim.workload.history.Scope;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.Payload;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.DescribeAclsRequest;
import dev.seedlog.wire.message.DescribeAclsResponse;
import dev.seedlog.wire.message.FetchResponse;
import dev.seedlog.wire.message.ProduceResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Revokes a user's READ permission while the user's fetch is waiting for data. The response must not contain a record
 * that was appended after the broker removed the ACL.
 *
 * <p>The super user sends all requests over one connection, so the same broker process handles them. The super user
 * reads the ACLs before the append and again after the fetch, because a retried CreateAcls request may take effect
 * late.
 */
final class RevokedFetch implements HostileAction {

    private static final AclBinding READ =
            WorkloadAcls.allow(HostileUser.FORMER_READER, AclOperation.READ, ResourceType.TOPIC, HostileTopics.ALLOWED);
    private static final byte ANY = 1;
    private static final short VERSION_BY_NAME = 12;
    private static final short ACLS_VERSION = 3;
    private static final int STEP_MS = 300;
    private static final int MAX_WAIT_MS = 3_000;

    private @Nullable Attempt attempt;
    private int attempts;

    @Override
    public void start(HostileClient client) {
        if (attempt == null || attempt.admin.isClosed()) {
            attempt = new Attempt(client, "appended after revocation " + ++attempts + ".");
            attempt.grant();
        }
    }

    /** The steps of one revocation. */
    private static final class Attempt {

        private final HostileClient client;
        private final String value;
        private final TopicPartition partition;
        private final HostileConnection admin;
        private final HostileConnection reader;

        private Attempt(HostileClient client, String value) {
            this.client = client;
            this.value = value;
            this.partition = client.topics().allowedPartition();
            this.admin = client.connectAsSuperUser();
            this.reader = client.connectAs(HostileUser.FORMER_READER);
        }

        private void grant() {
            admin.send(Api.CREATE_ACLS, ACLS_VERSION, AclCalls.create(List.of(READ)).request(ACLS_VERSION),
                    granted -> client.after(STEP_MS, () -> append("last", this::fetchAfter)));
        }

        private void fetchAfter(WireMessage appended) {
            long offset = ((ProduceResponse) appended).responses().get(0).partitionResponses().get(0).baseOffset();
            reader.send(Api.FETCH, client.version(Api.FETCH, 0), Fetches.from(client.topics(), partition, offset + 1)
                    .maxWaitMs(MAX_WAIT_MS).build(), response -> check((FetchResponse) response));
            client.after(STEP_MS, this::revoke);
        }

        private void revoke() {
            admin.send(Api.DELETE_ACLS, ACLS_VERSION, AclCalls.delete(List.of(READ)).request(ACLS_VERSION),
                    revoked -> client.after(STEP_MS, () -> ifRevoked(this::appendAfterRevocation)));
        }

        private void appendAfterRevocation() {
            client.reachedIf(RunSituation.APPENDED_AFTER_REVOCATION, !reader.isClosed());
            append(value, appended -> {});
        }

        private void check(FetchResponse response) {
            reader.close();
            if (response.responses().stream().flatMap(topic -> topic.partitions().stream()).anyMatch(this::hasValue)) {
                ifRevoked(() -> client.broken("denied-read", Scope.of(Subject.ACLS),
                        "a waiting fetch returned a record of " + partition
                                + " that was appended after its user had lost READ"));
            } else {
                admin.closeAfter(MAX_WAIT_MS);
            }
        }

        private boolean hasValue(FetchResponse.PartitionData data) {
            return data.records() instanceof Payload.Bytes bytes
                    && new String(bytes.slice().toByteArray(), StandardCharsets.ISO_8859_1).contains(value);
        }

        private void append(String text, Consumer<WireMessage> then) {
            admin.send(Api.PRODUCE, VERSION_BY_NAME, client.topics().produce(partition, text), then);
        }

        private void ifRevoked(Runnable then) {
            admin.send(Api.DESCRIBE_ACLS, ACLS_VERSION, DescribeAclsRequest.builder().resourceTypeFilter(ANY)
                    .resourceNameFilter(null).patternTypeFilter(ANY).principalFilter(READ.principal()).hostFilter(null)
                    .operation(ANY).permissionType(ANY).build(), response -> {
                        DescribeAclsResponse acls = (DescribeAclsResponse) response;
                        if (acls.errorCode() == 0 && acls.resources().isEmpty()) {
                            then.run();
                        }
                    });
        }
    }
}
