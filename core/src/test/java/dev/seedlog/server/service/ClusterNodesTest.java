package dev.seedlog.server.service;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.base.Uuid;
import dev.seedlog.metadata.BrokerImage;
import dev.seedlog.metadata.ClusterImage;
import dev.seedlog.metadata.ConfigsImage;
import dev.seedlog.metadata.LeaderRecoveryState;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.ReplicaAssignment;
import dev.seedlog.metadata.StorageImage;
import dev.seedlog.metadata.TopicsImage;
import dev.seedlog.metadata.feature.FeaturesImage;
import dev.seedlog.metadata.security.SecurityImage;
import dev.seedlog.wire.IntList;
import dev.seedlog.wire.metadata.RegisterBrokerRecord;
import dev.seedlog.wire.metadata.RegisterBrokerRecord.BrokerEndpoint;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.pcollections.TreePMap;

class ClusterNodesTest {

    private static final Uuid ONLINE = new Uuid(1, 1);
    private static final Uuid FAILED = new Uuid(2, 2);

    @Test
    void aReplicaIsOfflineIfTheClientCannotReachIt() {
        TreePMap<Integer, BrokerImage> brokers = TreePMap.<Integer, BrokerImage>empty()
                .plus(1, new BrokerImage(broker(1, "CLIENTS").build()))
                .plus(2, new BrokerImage(broker(2, "CLIENTS").inControlledShutdown(true).build()))
                .plus(3, new BrokerImage(broker(3, "CLIENTS").fenced(true).build()))
                .plus(4, new BrokerImage(broker(4, "OTHERS").build()))
                .plus(5, new BrokerImage(broker(5, "CLIENTS").build()));
        MetadataImage image = new MetadataImage(FeaturesImage.EMPTY, new ClusterImage(brokers, TreePMap.empty()),
                TopicsImage.EMPTY, ConfigsImage.EMPTY, -1, SecurityImage.EMPTY, StorageImage.EMPTY);
        IntList replicas = IntList.of(1, 2, 3, 4, 5, 6);
        PartitionImage partition = new PartitionImage(
                ReplicaAssignment.of(replicas, List.of(ONLINE, ONLINE, ONLINE, ONLINE, FAILED, ONLINE)), replicas,
                IntList.empty(), IntList.empty(), LeaderRecoveryState.RECOVERED, 1, 1, 1);
        assertEquals(IntList.of(3, 4, 5, 6), ClusterNodes.offlineReplicas(image, "CLIENTS", partition));
    }

    private static RegisterBrokerRecord.Builder broker(int id, String listener) {
        return RegisterBrokerRecord.builder().brokerId(id).fenced(false).logDirs(List.of(ONLINE))
                .endPoints(List.of(BrokerEndpoint.builder().name(listener).host("h").port(1).build()));
    }
}
