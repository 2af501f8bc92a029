package dev.seedlog.txn;

/** Writes commit or abort markers to a transaction's partitions. Each transaction coordinator has its own sender. */
public interface MarkerSender {

    /**
     * Sends the markers of a prepared transaction. After all are written, the sender submits {@link
     * TransactionStateMachine#complete}.
     *
     * @param coordinatorEpoch the leader epoch in which the outcome was committed
     */
    void send(Transaction prepared, int coordinatorEpoch);

    /** Drops all markers, because the next coordinator sends them. */
    void cancelAll();
}
