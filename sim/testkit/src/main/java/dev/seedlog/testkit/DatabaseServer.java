package dev.seedlog.testkit;

import dev.seedlog.simjvm.ServerThread;
import dev.seedlog.testkit.Supervisor.Role;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Makes the in-memory databases in a simulation behave like a separate database server.
 *
 * <p>An embedded database engine runs on the caller's thread. A simulated application crash would unwind that thread in
 * the middle of engine code and leave the transaction open. Each connection is therefore a {@link JdbcSession} with its
 * own thread, in a server process that is exempt from fault injection. When the client process exits or crashes, the
 * session thread finishes the current statement, rolls back, and closes the connection.
 *
 * <p>The server process starts on the first connection, so it has no effect on runs that do not use JDBC.
 */
final class DatabaseServer implements AutoCloseable {

    static final String NAME = "jdbc-server";

    private static final String URL_PREFIX = "jdbc:h2:mem:seedlog-";
    private static final Pattern IN_MEMORY = Pattern.compile("(?i)[:=]mem(ory)?\\b");

    private final SimulatedRun run;
    private final ServerThread acceptor = new ServerThread();
    private final List<JdbcSession> sessions = new ArrayList<>();
    /** One open connection per created database, because H2 drops a database when its last connection closes. */
    private final List<Connection> created = new ArrayList<>();
    private final Set<String> clients = new HashSet<>();
    private final Set<String> clientsOfOtherDatabases = new TreeSet<>();

    DatabaseServer(SimulatedRun run) {
        this.run = run;
    }

    /** Creates a database, and returns its URL. */
    String create(String... statements) {
        String url = run.call(this::createEmpty);
        try (Connection connection = DriverManager.getConnection(url); Statement sql = connection.createStatement()) {
            for (String statement : statements) {
                sql.execute(statement);
            }
        } catch (SQLException e) {
            throw new IllegalArgumentException("failed to set up the database: " + e.getMessage(), e);
        }
        return url;
    }

    /**
     * Runs on the simulation's driver thread, so that H2's JVM-wide threads and hooks belong to no simulated process.
     */
    private String createEmpty() {
        String url = URL_PREFIX + (created.size() + 1);
        try {
            Connection connection = DriverManager.getConnection(url);
            created.add(connection);
            connection.createStatement().execute("create user sa password '' admin");
        } catch (SQLException e) {
            throw new IllegalStateException("failed to create a database, which needs com.h2database:h2: " + e, e);
        }
        return url;
    }

    /** Returns the connection to give to the process in place of the JDBC driver's connection. */
    Connection accept(Supervisor client, Connection connection) {
        if (client.role() == Role.DATABASE || isWrapper(connection)) {
            return connection;
        }
        String url = requireInMemory(connection);
        if (url != null && !url.startsWith(URL_PREFIX) && client.role() == Role.APPLICATION) {
            clientsOfOtherDatabases.add(client.name());
        }
        if (clients.isEmpty()) {
            run.world().in(0, () -> new Supervisor(run, NAME, Role.DATABASE, acceptor::run));
        }
        clients.add(client.name());
        JdbcSession session = new JdbcSession(run, client, connection);
        sessions.add(session);
        acceptor.submit(() -> new Thread(() -> {
            session.thread().run();
            sessions.remove(session);
        }, "session of " + client.name()).start());
        return JdbcProxy.of(session, connection);
    }

    /**
     * Returns whether this is a connection pool's wrapper around a session. Dynamic proxies are not queried, because
     * that would make a lazy proxy connect.
     */
    private static boolean isWrapper(Connection connection) {
        try {
            return Proxy.isProxyClass(connection.getClass()) || connection.isWrapperFor(JdbcSession.class);
        } catch (SQLException unsupported) {
            return false;
        }
    }

    /**
     * Returns the database URL, and rejects databases that are not in memory. A file-based engine is part of the
     * application process, but its static fields would survive a simulated crash.
     */
    private static @Nullable String requireInMemory(Connection connection) {
        try {
            // A mock has no metadata.
            String url = connection.getMetaData() == null ? null : connection.getMetaData().getURL();
            if (url != null && !IN_MEMORY.matcher(url).find()) {
                connection.close();
                throw JdbcSession.callingProcess().reject("opens the database " + url,
                        "use an in-memory database, such as Simulation.database");
            }
            return url;
        } catch (SQLException e) {
            throw new IllegalStateException("failed to read the URL of a JDBC connection", e);
        }
    }

    /**
     * Warns about databases that the test kit did not create. The test kit cannot tell whether such a database
     * represents an external server or is part of the application process.
     */
    List<String> warnings() {
        return clientsOfOtherDatabases.stream().map(name -> "Process " + name + " opens a database that"
                + " Simulation.database has not created. The test kit does not erase that database after a crash"
                + " or after the run, so the verdict is wrong if the database is in memory in production too.")
                .toList();
    }

    /** Returns whether the process has ever connected, including before a restart. */
    boolean isUsedBy(Supervisor process) {
        return clients.contains(process.name());
    }

    void onEnded(Supervisor client) {
        sessions.stream().filter(session -> session.client() == client).forEach(JdbcSession::disconnect);
    }

    /** Closes all sessions, because the test's own databases may outlive the run, and drops the created databases. */
    @Override
    public void close() {
        sessions.forEach(JdbcSession::disconnect);
        acceptor.drain();
        // Repeat, because a session may be waiting for a lock that a later session holds.
        for (int before = Integer.MAX_VALUE; sessions.size() < before;) {
            before = sessions.size();
            List.copyOf(sessions).forEach(session -> session.thread().drain());
        }
        for (Connection connection : created) {
            try {
                if (!connection.isClosed()) {
                    connection.createStatement().execute("shutdown immediately");
                }
            } catch (SQLException e) {
                throw new IllegalStateException("failed to drop the database of the run", e);
            }
        }
    }
}
