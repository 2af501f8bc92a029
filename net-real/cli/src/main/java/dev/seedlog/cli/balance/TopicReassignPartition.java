package dev.seedlog.cli.balance;

import dev.seedlog.base.LateInit;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.cli.client.ClientSession;
import dev.seedlog.cli.help.Examples;
import dev.seedlog.client.admin.BalancerCalls;
import dev.seedlog.wire.extension.BalancerRequestField;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Reassigns one partition to brokers that the operator chooses. */
@Command(name = "reassign-partition", description = {"Reassigns the replicas of one partition to other brokers.",
    "The command shows the plan, and acts only with --execute. Later balancing may reassign the partition again."})
@Examples("seedlog topic reassign-partition orders 0 --to 4,2,3 --execute")
public final class TopicReassignPartition extends PlannedCommand {
    @Parameters(index = "0", paramLabel = "TOPIC", description = "The name of the topic.")
    @LateInit
    private String topic;

    @Parameters(index = "1", paramLabel = "PARTITION", description = "The partition number.")
    private int partition;

    @Option(names = "--to", required = true, split = ",", paramLabel = "ID",
            description = "The complete list of replica broker ids, with the preferred leader first.")
    private List<Integer> replicas = new ArrayList<>();

    TopicReassignPartition() {
    }

    @Override
    BalancerRequestField request() {
        return BalancerCalls.ofMove(new TopicPartition(topic, partition), replicas);
    }

    @Override
    String action() {
        return "reassign partition " + topic + "-" + partition;
    }

    @Override
    boolean isReached(ClientSession session) {
        return leavesNo(session, move -> move.topic().equals(topic) && move.partition() == partition);
    }

    @Override
    String conclusion() {
        return "partition " + topic + "-" + partition + " is on brokers " + replicas;
    }
}
