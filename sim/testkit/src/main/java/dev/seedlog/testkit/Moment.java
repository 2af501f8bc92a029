package dev.seedlog.testkit;

/**
 * A point in a simulated process's execution at which a fault can be injected. After reaching this point, the process
 * keeps running until all its threads block, so it may still write to an in-memory fake database. However, no request
 * that it makes from this point on is sent before the fault takes effect.
 */
public enum Moment {
    /** The {@code poll} of a consumer or share consumer returns records. */
    AFTER_POLL("after its next poll"),
    /** A producer is about to send a batch to its broker. */
    BEFORE_SEND("before its next send"),
    /** A produce response arrives. An injected crash happens before the process sees the response. */
    AFTER_SEND("after its next send"),
    /** A request to commit offsets, acknowledgements or a transaction is about to be sent. */
    BEFORE_COMMIT("before its next commit"),
    /** The response to a commit request arrives. An injected crash happens before the process sees the response. */
    AFTER_COMMIT("after its next commit"),
    /**
     * A response from another process arrives, such as an HTTP response. An injected crash happens before the caller
     * sees the response.
     */
    AFTER_CALL("after its next call"),
    /** The database has executed a JDBC statement, a commit or a rollback. The process has not seen the result. */
    AFTER_STATEMENT("after its next SQL statement"),
    /** The commit of a JDBC transaction with writes, or a write with auto-commit, is about to be sent. */
    BEFORE_DATABASE_COMMIT("before its next database commit"),
    /** The database has committed a write transaction or an auto-commit write. The process has not seen the result. */
    AFTER_DATABASE_COMMIT("after its next database commit");

    private final String words;

    Moment(String words) {
        this.words = words;
    }

    String words() {
        return words;
    }
}
