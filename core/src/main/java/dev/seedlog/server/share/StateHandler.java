package dev.seedlog.server.share;

import dev.seedlog.coordinator.CoordinatorRuntime;
import dev.seedlog.machine.Rejection;
import dev.seedlog.machine.Reply;
import dev.seedlog.metadata.InternalTopics;
import dev.seedlog.metadata.TopicPartitionId;
import dev.seedlog.metadata.security.AclOperation;
import dev.seedlog.metadata.security.ResourceType;
import dev.seedlog.request.RequestContext;
import dev.seedlog.server.pipeline.ApiTable;
import dev.seedlog.server.pipeline.ShardOwnership;
import dev.seedlog.server.quota.QuotaClass;
import dev.seedlog.server.service.CoordinatorSplitter;
import dev.seedlog.server.service.ResultCollector;
import dev.seedlog.share.SharePartitionKey;
import dev.seedlog.share.ShareRecord;
import dev.seedlog.share.ShareStateMachine;
import dev.seedlog.share.StateApi;
import dev.seedlog.share.StateApis;
import dev.seedlog.share.StateItem;
import dev.seedlog.wire.WireMessage;
import java.util.List;
import java.util.Map;

/**
 * Handles one share coordinator API, splitting each request across the shards that host its coordinators.
 *
 * @param <Q> the request's type
 * @param <A> the response's type
 */
final class StateHandler<Q extends WireMessage, A extends WireMessage> {

    private final StateApi<Q, A> api;
    private final CoordinatorRuntime<ShareRecord, ShareStateMachine> coordinators;
    private final StateWriteMetrics metrics;

    StateHandler(StateApi<Q, A> api, CoordinatorRuntime<ShareRecord, ShareStateMachine> coordinators,
            StateWriteMetrics metrics) {
        this.api = api;
        this.coordinators = coordinators;
        this.metrics = metrics;
    }

    void register(ApiTable apis) {
        StateApi<Q, A> stateless = api;
        apis.serve(api.api(), api.requestReader()).ownedByShards(new KeySplitter<>(api))
                .needs(AclOperation.CLUSTER_ACTION, ResourceType.CLUSTER).countsAs(QuotaClass.EXEMPT)
                .failsWith((request, version, error) -> stateless.response(stateless.items(request).stream()
                        .map(item -> StateItem.rejected(item.id(), Rejection.of(error))).toList()))
                .handledBy(this::handle);
    }

    private void handle(RequestContext context, Q request) {
        long beganNanos = metrics.nowNanos();
        String groupId = api.groupId(request);
        List<StateItem> items = groupId.isEmpty() ? List.of() : api.items(request);
        ResultCollector<StateItem> results = new ResultCollector<>(context, all -> {
            if (api == StateApis.WRITE) {
                metrics.onResponse(all.size(), beganNanos);
            }
            context.respond(api.response(all));
        });
        for (StateItem item : items) {
            TopicPartitionId id = item.id();
            SharePartitionKey key = new SharePartitionKey(groupId, id);
            Reply<StateItem> reply = results.next(rejection -> StateItem.rejected(id, rejection));
            coordinators.submit(key.coordinatorKey(), machine -> api.command(machine, key, item).by(item.user()),
                    reply.forStep(state -> reply.respond(StateItem.of(id, state))));
        }
        results.allAsked();
    }

    /** Sends each partition to the shard of its coordinator. */
    private static final class KeySplitter<Q extends WireMessage, A extends WireMessage>
            extends CoordinatorSplitter<Q, Map.Entry<String, StateItem>, A, StateItem> {
        private final StateApi<Q, A> api;

        private KeySplitter(StateApi<Q, A> api) {
            this.api = api;
        }

        @Override
        protected List<Map.Entry<String, StateItem>> items(Q request) {
            String groupId = api.groupId(request);
            return groupId.isEmpty() ? List.of()
                    : api.items(request).stream().map(item -> Map.entry(groupId, item)).toList();
        }

        @Override
        protected int owner(Map.Entry<String, StateItem> item, ShardOwnership shards) {
            return shards.ofCoordinator(InternalTopics.SHARE_GROUP_STATE,
                    new SharePartitionKey(item.getKey(), item.getValue().id()).coordinatorKey());
        }

        @Override
        protected Q withItems(Q request, List<Map.Entry<String, StateItem>> items) {
            return api.request(api.groupId(request), items.stream().map(Map.Entry::getValue).toList());
        }

        @Override
        protected List<StateItem> results(A response) {
            return api.results(response);
        }

        @Override
        protected A response(List<StateItem> results) {
            return api.response(results);
        }
    }
}
