package dev.seedlog.cli.balance;

import dev.seedlog.base.LateInit;
import dev.seedlog.cli.client.ClientSession;
import dev.seedlog.cli.help.Examples;
import dev.seedlog.client.admin.BalancerCalls;
import dev.seedlog.wire.extension.BalancerRequestField;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Changes the replication factor of a topic. */
@Command(name = "set-replication-factor", description = {"Changes the replication factor of a topic.",
    "The command shows the plan, and acts only with --execute."})
@Examples({"seedlog topic set-replication-factor orders 3", "seedlog topic set-replication-factor orders 3 --execute"})
public final class TopicReplicationFactor extends PlannedCommand {
    @Parameters(index = "0", paramLabel = "TOPIC", description = "The name of the topic.")
    @LateInit
    private String topic;

    @Parameters(index = "1", paramLabel = "N", description = "The new replication factor.")
    private int factor;

    TopicReplicationFactor() {
    }

    @Override
    BalancerRequestField request() {
        return BalancerCalls.ofReplicationFactor(topic, factor);
    }

    @Override
    String action() {
        return "change the replication factor of topic '" + topic + "'";
    }

    @Override
    boolean isReached(ClientSession session) {
        return leavesNo(session, move -> move.topic().equals(topic) && move.from().size() != factor);
    }

    @Override
    String conclusion() {
        return "topic '" + topic + "' has replication factor " + factor;
    }
}
