package dev.seedlog.server.txn;

import dev.seedlog.wire.ErrorCode;

/** Translates transaction coordinator errors into error codes that older clients understand. */
final class TransactionErrors {

    private TransactionErrors() {
    }

    /**
     * The error that the client understands.
     *
     * @param knowsFenced whether the version of the request has PRODUCER_FENCED (KIP-360)
     */
    static ErrorCode known(ErrorCode error, boolean knowsFenced) {
        return error == ErrorCode.PRODUCER_FENCED && !knowsFenced ? ErrorCode.INVALID_PRODUCER_EPOCH : error;
    }
}
