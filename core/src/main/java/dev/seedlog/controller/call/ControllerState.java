package dev.seedlog.controller.call;

import dev.seedlog.controller.budget.MutationQuotas;
import dev.seedlog.controller.placement.ReplicaCapacity;
import dev.seedlog.controller.session.BrokerSessions;
import dev.seedlog.env.RandomSource;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.feature.SupportedFeatures;
import java.util.List;

/** The controller state and settings that are available to request handlers. */
public interface ControllerState {

    /** The latest image, which may contain uncommitted changes. */
    MetadataImage image();

    /** The partitions of the latest image, by broker and by condition. */
    PartitionIndex partitions();

    ControllerSettings settings();

    ConfigSchema schema();

    /** For topic ids and replica placement. */
    RandomSource random();

    SupportedFeatures supported();

    Voters voters();

    BalancerRequests balancer();

    /** The balancer's settings in the latest image. */
    BalancerSettings balancerSettings();

    BrokerSessions sessions();

    /** The offset of a broker's last registration; 0 if it has none. */
    long registrationOffset(int brokerId);

    MutationQuotas mutations();

    /** The brokers' remaining replica capacity in the latest image, for use by one request. */
    ReplicaCapacity replicaCapacity();

    /** A sentence for each metadata budget that is nearly full, and for a setting that has not taken effect. */
    List<String> warnings();

    DelegationTokens delegationTokens();
}
