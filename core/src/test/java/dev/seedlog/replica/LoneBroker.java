package dev.seedlog.replica;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.config.Config;
import dev.seedlog.env.Clock;
import dev.seedlog.env.Faults;
import dev.seedlog.env.Probes;
import dev.seedlog.env.Timers;
import dev.seedlog.log.LogWorld;
import dev.seedlog.log.config.LogConfig;
import dev.seedlog.metadata.MinIsr;
import dev.seedlog.record.Codecs;
import dev.seedlog.record.CompressionLevels;
import dev.seedlog.record.ValidationRules;
import dev.seedlog.replica.follower.ReplicaFetcherManager;
import dev.seedlog.replica.leader.IsrProposal;
import dev.seedlog.replica.leader.IsrProposals;
import dev.seedlog.replica.leader.LeaderAppender;
import dev.seedlog.replica.leader.ProducerBudget;
import dev.seedlog.replica.leader.TopicSettings;
import dev.seedlog.replica.report.DirectoryReports;
import dev.seedlog.replica.storage.LogDirectories;
import dev.seedlog.replica.storage.PartitionOwners;
import dev.seedlog.replica.storage.TopicConfigs;
import dev.seedlog.replica.throttle.ReplicationThrottle;
import dev.seedlog.request.TurnBudget;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;

/** The replicas of a broker without a controller and other brokers. */
public final class LoneBroker {

    private static final IsrProposals NO_PROPOSALS = new IsrProposals() {
        @Override
        public void propose(IsrProposal proposal) {
            // No controller responds.
        }

        @Override
        public void endTurn() {
        }

        @Override
        public void stop() {
        }
    };

    private LoneBroker() {
    }

    /** Creates the replicas. */
    public static ReplicaManager replicas(int brokerId, LogWorld world, Codecs codecs, Clock clock, Timers timers,
            IntSupplier minInsyncReplicas, long producerBytes) {
        LogDirectories directories = new LogDirectories(List.of(world.directory));
        Replication replication = new Replication(0, "", NO_PROPOSALS, DirectoryReports.NONE,
                ReplicaFetcherManager.NONE, new ReplicationThrottle(clock, 1, 1, () -> {}));
        ProducerBudget producers = new ProducerBudget(() -> producerBytes, clock);
        ReplicaManager replicas = new ReplicaManager(brokerId, directories, configs(minInsyncReplicas, () -> false),
                clock,
                new LeaderAppender(clock, Probes.NONE, codecs,
                        new TurnBudget(Integer.MAX_VALUE, timers, Faults.NONE, Probes.NONE),
                        producers),
                PartitionOwners.ONLY, replication,
                new DirectoryMoves(directories, DirectoryReports.NONE, Config.of(List.of()), clock, timers));
        producers.countIn(() -> replicas.all().stream().map(Replica::log).filter(Objects::nonNull).toList());
        return replicas;
    }

    /** The default topic configuration, with the given overrides. */
    static TopicConfigs configs(IntSupplier minInsyncReplicas, BooleanSupplier flushedAcks) {
        return new TopicConfigs() {
            @Override
            public boolean isReplicated(TopicPartition partition) {
                return false;
            }

            @Override
            public LogConfig log(String topic) {
                return LogConfig.DEFAULT.withFlushesAcknowledged(flushedAcks.getAsBoolean());
            }

            @Override
            public TopicSettings settings(String topic) {
                return new TopicSettings(ValidationRules.DEFAULT, CompressionLevels.DEFAULT,
                        MinIsr.of(minInsyncReplicas.getAsInt()));
            }
        };
    }
}
