package dev.seedlog.specs.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.simworld.SimDisk;
import dev.seedlog.simworld.SimOptions;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Replicas that have fewer records than they had, after an operator's mistake. Node 4 is the controller. */
class IncompleteReplicasTest {

    private static final String LOG = "/data/orders-0";
    private static final String SET_ASIDE = "kafka.server:type=ReplicaManager,name=SetAsideCommittedRecords";

    private final SimCluster cluster = new SimCluster(1, SimOptions.calm(), "broker", "broker", "broker", "controller");

    private SimDisk disk(int broker) {
        return cluster.member(broker).machine().disk();
    }

    private void start(int broker) {
        cluster.start(cluster.member(broker));
        cluster.awaitReady();
    }

    private void stop(int broker) {
        cluster.member(broker).machine().stop();
        cluster.await("broker " + broker + " has stopped", () -> !cluster.member(broker).machine().running());
    }

    private long bytesOf(int broker, String suffix) {
        return disk(broker).names(LOG, false).stream().filter(name -> name.endsWith(suffix))
                .mapToLong(name -> disk(broker).size(LOG + "/" + name)).sum();
    }

    @Test
    void aFollowerSetsCommittedRecordsAsideAndFollows() {
        cluster.start().awaitReady();
        SimTopic topic = new SimTopic(cluster, "orders", Map.of("unclean.leader.election.enable", "true"), 1, 2);
        topic.produceAll(1, 2);
        stop(2);
        topic.produceAll(1, 3);
        stop(1);
        long sizeBytes = bytesOf(1, ".log");
        start(2);
        start(1);
        topic.awaitIsr(3, 1, 2);
        assertEquals(3, cluster.metric(1, SET_ASIDE));
        assertEquals(sizeBytes, bytesOf(1, ".log") + bytesOf(1, "-stray"));
    }
}
