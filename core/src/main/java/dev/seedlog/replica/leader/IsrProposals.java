package dev.seedlog.replica.leader;

/** Sends ISR changes to the controller. */
public interface IsrProposals {

    /** Proposes an ISR. It replaces an earlier proposal for the partition. */
    void propose(IsrProposal proposal);

    /** Sends the proposals that were queued in this event loop iteration. */
    void endTurn();

    /** Stops permanently. */
    void stop();
}
