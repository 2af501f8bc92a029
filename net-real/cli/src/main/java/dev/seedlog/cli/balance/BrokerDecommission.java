package dev.seedlog.cli.balance;

import dev.seedlog.cli.client.ClientSession;
import dev.seedlog.cli.client.Pending;
import dev.seedlog.cli.client.Table;
import dev.seedlog.cli.help.Examples;
import dev.seedlog.client.admin.BalancerCalls;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.extension.BalancerAction;
import dev.seedlog.wire.extension.BalancerPlanField;
import dev.seedlog.wire.extension.BalancerRequestField;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Reassigns all replicas away from a broker and removes the broker from the cluster. */
@Command(name = "decommission", description = {"Reassigns all replicas of a live or dead broker, and unregisters it.",
    "The command shows the plan, and acts only with --execute. The broker then receives no new replicas. If the node is"
            + " a voter in a dynamic quorum, the last step removes it from the quorum. Stop the node after the command"
            + " finishes."})
@Examples({"seedlog broker decommission 4", "seedlog broker decommission 4 --execute",
    "seedlog broker decommission 4 --cancel"})
public final class BrokerDecommission extends PlannedCommand {
    @Parameters(paramLabel = "ID", description = "The broker's id.")
    private int brokerId;

    @Option(names = "--force", order = 4, description = "Starts even if some partitions cannot be reassigned yet, or"
            + " would span fewer racks. A replica is never removed before its replacement is in sync.")
    private boolean force;

    @Option(names = "--keep-voter", order = 5,
            description = "Keeps the node in the quorum, so that it can continue as a dedicated controller.")
    private boolean keepVoter;

    @Option(names = "--cancel", order = 6,
            description = "Cancels a decommission. The broker keeps the replicas that it still has.")
    private boolean cancel;

    BrokerDecommission() {
    }

    @Override
    protected void run(ClientSession session) {
        if (!cancel) {
            super.run(session);
            return;
        }
        session.call("cancel the decommission of broker " + brokerId, BalancerCalls.execute(cancellation()))
                .notes().forEach(this::warn);
        print(new Table("BROKER", "DECOMMISSIONING").add(brokerId, false));
    }

    private BalancerRequestField cancellation() {
        return BalancerCalls.ofBroker(BalancerAction.CANCEL_DECOMMISSION, brokerId);
    }

    @Override
    BalancerRequestField request() {
        return BalancerCalls.ofDecommission(brokerId, force, keepVoter);
    }

    @Override
    String action() {
        return "decommission broker " + brokerId;
    }

    /** The controller is asked, because a broker's metadata may lag. */
    @Override
    boolean isReached(ClientSession session) {
        Pending<BalancerPlanField> probe = session.start(action(), BalancerCalls.plan(cancellation()));
        if (probe.error() == ErrorCode.BROKER_ID_NOT_REGISTERED) {
            return true;
        }
        probe.check();
        return false;
    }

    @Override
    String withoutMoves() {
        return "nothing was changed; --execute unregisters the broker as soon as it is empty";
    }

    @Override
    String conclusion() {
        return "broker " + brokerId + " is empty and unregistered";
    }
}
