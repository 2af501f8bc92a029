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
 * Makes the in-memory databases of a run behave as a server does.
 *
 * <p>An embedded engine runs on its caller's thread. A crash would unwind that thread in the middle of the engine, and
 * leave its transaction open. So each connection is a {@link JdbcSession} with a thread in a process that no fault
 * hits. After its client's end, that thread finishes its statement, rolls back and closes the connection.
 *
 * <p>The process starts with the first connection, so a run without JDBC has no trace of it.
 */
final class DatabaseServer implements AutoCloseable {

    static final String NAME = "jdbc-server";

    private static final String URL_PREFIX = "jdbc:h2:mem:seedlog-";
    private static final Pattern IN_MEMORY = Pattern.compile("(?i)[:=]mem(ory)?\\b");

    private final SimulatedRun run;
    private final ServerThread acceptor = new ServerThread();
    private final List<JdbcSession> sessions = new ArrayList<>();
    /** A connection to each created database, which H2 would drop with its last one. */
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
            throw new IllegalArgumentException("cannot set up the database: " + e.getMessage(), e);
        }
        return url;
    }

    /** The driver runs this, so the threads and hooks that H2 starts once in a JVM belong to no process. */
    private String createEmpty() {
        String url = URL_PREFIX + (created.size() + 1);
        try {
            Connection connection = DriverManager.getConnection(url);
            created.add(connection);
            connection.createStatement().execute("create user sa password '' admin");
        } catch (SQLException e) {
            throw new IllegalStateException("cannot create a database, which needs com.h2database:h2: " + e, e);
        }
        return url;
    }

    /** Returns the connection that a process gets in place of its driver's. */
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

    /** Whether a pool has wrapped the connection of a session. A lazy proxy would connect if it were asked. */
    private static boolean isWrapper(Connection connection) {
        try {
            return Proxy.isProxyClass(connection.getClass()) || connection.isWrapperFor(JdbcSession.class);
        } catch (SQLException unsupported) {
            return false;
        }
    }

    /** Returns the URL. An engine with files belongs to its process, but its static fields would survive a crash. */
    private static @Nullable String requireInMemory(Connection connection) {
        try {
            // A mock has no metadata.
            String url = connection.getMetaData() == null ? null : connection.getMetaData().getURL();
            if (url != null && !IN_MEMORY.matcher(url).find()) {
                connection.close();
                throw JdbcSession.callingProcess().reject("opens the database " + url,
                        "use one in memory, such as that of Simulation.database");
            }
            return url;
        } catch (SQLException e) {
            throw new IllegalStateException("cannot read the URL of a JDBC connection", e);
        }
    }

    /** The kit cannot know whether another database stands for a server, or is a part of its process. */
    List<String> warnings() {
        return clientsOfOtherDatabases.stream().map(name -> "Process " + name + " opens a database that"
                + " Simulation.database has not created. The kit erases it neither at a crash nor after the run, so"
                + " the verdict is wrong if it is in memory in production too.").toList();
    }

    /** Whether a process has connected in any of its lives. */
    boolean isUsedBy(Supervisor process) {
        return clients.contains(process.name());
    }

    void onEnded(Supervisor client) {
        sessions.stream().filter(session -> session.client() == client).forEach(JdbcSession::disconnect);
    }

    /** Ends all sessions, because a database of the test may outlive the run, and drops the created databases. */
    @Override
    public void close() {
        sessions.forEach(JdbcSession::disconnect);
        acceptor.drain();
        // A session may wait for the lock of a later one.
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
                throw new IllegalStateException("cannot drop the database of the run", e);
            }
        }
    }
}
