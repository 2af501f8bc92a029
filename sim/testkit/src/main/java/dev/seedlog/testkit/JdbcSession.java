package dev.seedlog.testkit;

import dev.seedlog.base.Nanos;
import dev.seedlog.sim.journal.Journal.Kind;
import dev.seedlog.simjvm.ServerThread;
import dev.seedlog.simjvm.hook.HookedProcess;
import dev.seedlog.simjvm.hook.ScheduledThread;
import dev.seedlog.testkit.Supervisor.Role;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One connection from a simulated process to the {@link DatabaseServer}. The session adds network latency to each
 * statement, and provides fault injection points around statements and commits.
 */
final class JdbcSession {

    static final String COMMIT = "commit";
    static final String ROLLBACK = "rollback";

    private static final long ONE_WAY_NANOS = Nanos.ofMillis(1) / 2;
    private static final String AFTER_COMMENTS = "(?is)(?:\\s|/\\*.*?\\*/|--[^\\n]*)*+";
    /** Matches queries and session commands, unless they contain or are followed by a statement that modifies data. */
    private static final Pattern READ = Pattern.compile(AFTER_COMMENTS
            + "(select|with|values|show|explain|set|use|begin|start|savepoint|release|rollback)\\b"
            + "(?!.*[();]\\s*(insert|update|merge|delete)\\b)");
    private static final Pattern END =
            Pattern.compile(AFTER_COMMENTS + "(commit|rollback)(\\s+(work|transaction))?[\\s;]*");
    /** The SQLSTATE "connection failure", after which a pool evicts the connection. */
    private static final String CONNECTION_FAILURE = "08006";

    private final SimulatedRun run;
    private final Supervisor client;
    private final Connection connection;
    private final HookedProcess opener = callingProcess();
    private final ServerThread thread = new ServerThread();
    private boolean hasUncommittedWrites;

    JdbcSession(SimulatedRun run, Supervisor client, Connection connection) {
        this.run = run;
        this.client = client;
        this.connection = connection;
    }

    static HookedProcess callingProcess() {
        return Objects.requireNonNull(ScheduledThread.current()).process();
    }

    Supervisor client() {
        return client;
    }

    ServerThread thread() {
        return thread;
    }

    boolean hasUncommittedWrites() {
        return hasUncommittedWrites;
    }

    /** Sends a statement to the server, and waits for its response. */
    @Nullable Object execute(String sql, Callable<@Nullable Object> statement) throws SQLException {
        requireUsable();
        Matcher end = END.matcher(sql);
        boolean endsTransaction = end.matches();
        boolean writes = !endsTransaction && !READ.matcher(sql).lookingAt();
        boolean commits = writes ? connection.getAutoCommit()
                : hasUncommittedWrites && endsTransaction && end.group(1).equalsIgnoreCase(COMMIT);
        Kind kind = endsTransaction && !hasUncommittedWrites ? Kind.DETAIL : Kind.STEP;
        if (commits) {
            client.onMoment(Moment.BEFORE_DATABASE_COMMIT);
        }
        run.sleep(ONE_WAY_NANOS);
        Object result = call(() -> {
            client.note(kind, "SQL " + sql, null);
            hasUncommittedWrites = !endsTransaction && !commits && (hasUncommittedWrites || writes);
            try {
                return statement.call();
            } catch (SQLException e) {
                client.note(Kind.STEP, "gets SQLSTATE " + e.getSQLState() + ": " + e.getMessage(), null);
                throw e;
            }
        });
        client.onMoment(Moment.AFTER_STATEMENT);
        boolean isResponseLost = commits && client.onMoment(Moment.AFTER_DATABASE_COMMIT);
        run.sleep(ONE_WAY_NANOS);
        if (isResponseLost) {
            client.note(Kind.TURNING_POINT, "loses the response to its database commit, and the connection", null);
            run.onFault(0);
            close();
            throw new SQLNonTransientConnectionException("Connection reset", CONNECTION_FAILURE);
        }
        return result;
    }

    /** Runs a JDBC driver method on the server thread. */
    @Nullable Object call(Callable<@Nullable Object> method) throws SQLException {
        requireUsable();
        return thread.<@Nullable Object>call(method);
    }

    private void requireUsable() throws SQLException {
        if (client.role() == Role.TEST && callingProcess() != opener) {
            throw callingProcess().reject("uses a JDBC connection of the test",
                    "open it in the process, so that a crash rolls it back");
        }
        if (thread.isShutDown()) {
            throw new SQLNonTransientConnectionException("The connection is closed", CONNECTION_FAILURE);
        }
    }

    /** Disconnects, and waits until the server has released the locks. */
    void close() {
        if (!thread.isShutDown()) {
            thread.call(Executors.callable(this::rollBackAndClose));
            disconnect();
        }
    }

    /** The server notices the end of a connection after its current statement. */
    void disconnect() {
        if (!thread.isShutDown()) {
            thread.shutDown(this::rollBackAndClose);
        }
    }

    /** Rolls back explicitly, because JDBC lets the driver decide whether closing a connection commits. */
    private void rollBackAndClose() {
        try (connection) {
            if (!connection.isClosed() && !connection.getAutoCommit()) {
                connection.rollback();
                if (hasUncommittedWrites) {
                    client.note(Kind.TURNING_POINT, "is disconnected, so the database rolls back its writes", null);
                }
            }
        } catch (SQLException e) {
            client.note(Kind.TURNING_POINT, "failed to close the database connection: " + e, null);
        }
    }
}
