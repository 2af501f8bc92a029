package dev.seedlog.node.shard;

import dev.seedlog.base.HeapBudget;
import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.machine.StateBudget;
import dev.seedlog.machine.UserBudget;
import dev.seedlog.metadata.MetadataView;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.node.startup.NodeLimits;
import dev.seedlog.node.startup.StateLimit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.stream.Stream;

/** Creates a shard's coordinator budgets, and follows their limits and usage along with the producer state budget's. */
final class StoredStateBudgets {
    private final ShardEnv env;
    private final NodeLimits nodeLimits;
    private final MetadataView metadata;
    private final DataPlane data;
    private final List<StateLimit> limits = new ArrayList<>();
    private final List<UserBudget> budgets = new ArrayList<>();

    StoredStateBudgets(ShardEnv env, NodeLimits nodeLimits, MetadataView metadata, DataPlane data) {
        this.env = env;
        this.nodeLimits = nodeLimits;
        this.metadata = metadata;
        this.data = data;
        limits.add(data.producerLimit());
    }

    /** See {@link dev.seedlog.server.service.BrokerShard#stateBudget}. */
    UserBudget create(String topic, String name, ConfigKey maxBytes, HeapBudget byDefault) {
        StateLimit limit = new StateLimit(nodeLimits, maxBytes, byDefault, env.shards().self() == 0);
        IntSupplier partitions = () -> {
            TopicImage found = metadata.image().topics().topic(topic);
            return found == null ? 0 : found.partitionCount();
        };
        UserBudget budget = new UserBudget(new StateBudget(name, maxBytes, env.clock()),
                () -> limit.bytes(metadata.image().configs()), partitions);
        limits.add(limit);
        budgets.add(budget);
        return budget;
    }

    /** Applies changed limits, so that a capped value is logged when it is set. */
    void onMetadata() {
        limits.forEach(limit -> limit.bytes(metadata.image().configs()));
    }

    /** A sentence for each budget that is nearly full. */
    List<String> warnings() {
        return Stream.concat(budgets.stream().map(UserBudget::warning), Stream.of(data.producerWarning()))
                .flatMap(Optional::stream).toList();
    }
}
