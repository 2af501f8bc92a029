package dev.seedlog.testkit;

/**
 * A point in the work of a process at which a fault can hit. The process still runs until all of its threads wait, so
 * it may write to a fake database. But no request that it makes from this point on leaves before the fault.
 */
public enum Moment {
    /** The {@code poll} of a consumer or share consumer returns records. */
    AFTER_POLL("after its next poll"),
    /** A producer is about to send a batch to its broker. */
    BEFORE_SEND("before its next send"),
    /** The response to a batch arrives. A crash comes before the process sees it. */
    AFTER_SEND("after its next send"),
    /** A request to commit offsets, acknowledgements or a transaction is about to be sent. */
    BEFORE_COMMIT("before its next commit"),
    /** The response to such a request arrives. A crash comes before the process sees it. */
    AFTER_COMMIT("after its next commit"),
    /** The response of another process arrives, as to an HTTP request. A crash comes before the caller sees it. */
    AFTER_CALL("after its next call"),
    /** The database has executed a JDBC statement, a commit or a rollback. The process has not seen the result. */
    AFTER_STATEMENT("after its next SQL statement"),
    /** The commit of a JDBC transaction with writes, or a write with auto-commit, is about to be sent. */
    BEFORE_DATABASE_COMMIT("before its next database commit"),
    /** The database has made such a commit. The process has not seen the result. */
    AFTER_DATABASE_COMMIT("after its next database commit");

    private final String words;

    Moment(String words) {
        this.words = words;
    }

    String words() {
        return words;
    }
}
