package dev.seedlog.server.connection;

import dev.seedlog.request.RequestOrigin;
import org.agrona.MutableDirectBuffer;

/**
 * A buffer of received bytes that other shards use. They may change their part of it in the turn in which they receive
 * it, and return it after that. Only the lender reads its fields.
 */
public final class Loan {

    private final RequestOrigin client;
    private final MutableDirectBuffer buffer;
    private int borrowers = 1;

    Loan(RequestOrigin client, MutableDirectBuffer buffer) {
        this.client = client;
        this.buffer = buffer;
    }

    RequestOrigin client() {
        return client;
    }

    MutableDirectBuffer buffer() {
        return buffer;
    }

    void lendAgain() {
        borrowers++;
    }

    /**
     * Counts a returned loan.
     *
     * @return true if it was the last one
     */
    boolean returnedByOne() {
        return --borrowers == 0;
    }
}
