package dev.seedlog.app;

import static dev.seedlog.app.FailingRuns.SMALL;
import static dev.seedlog.app.FailingRuns.assertFails;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.testkit.Moment;
import dev.seedlog.testkit.SimulatedProcess;
import dev.seedlog.testkit.SimulatedTest;
import dev.seedlog.testkit.Simulation;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.stream.Stream;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An in-memory database behaves as a server. Each seed runs twice, so each test also needs a fresh database. */
class DatabaseTest {

    private static final String SCHEMA = "create table seen (id varchar primary key)";

    private static Connection begin(String url) throws SQLException {
        var source = new JdbcDataSource();
        source.setURL(url);
        Connection connection = source.getConnection();
        connection.setAutoCommit(false);
        return connection;
    }

    private static Connection merge(Connection connection, String... ids) throws SQLException {
        var merge = connection.prepareStatement("merge into seen values (?)");
        for (String id : ids) {
            merge.setString(1, id);
            merge.execute();
        }
        return merge.getConnection();
    }

    private static String rows(String url) throws SQLException {
        var result = DriverManager.getConnection(url, "sa", "").createStatement()
                .executeQuery("select coalesce(listagg(id, ' ') within group (order by id), '') from seen");
        result.next();
        return result.getString(1);
    }

    private static SimulatedProcess lock(Simulation sim, String name, String url, String... ids) {
        var process = sim.process(name, () -> {
            merge(begin(url), ids);
            Thread.currentThread().join();
        });
        sim.runFor(ofMillis(100));
        return process;
    }

    /** H2 waits on a monitor for a row that exists, and spins for a new key. */
    @ParameterizedTest
    @ValueSource(strings = {"insert into seen values ('a')", "select 1"})
    void aCrashRollsBackAndPassesOnItsLocks(String setUp) {
        SMALL.run(sim -> {
            String url = sim.database(SCHEMA, setUp);
            var holder = lock(sim, "holder", url, "a", "of-holder");
            lock(sim, "crashed-waiter", url, "of-waiter", "a").kill();
            var waiter = sim.process("waiter", () -> merge(begin(url), "a", "b").commit());
            sim.runFor(ofSeconds(1));
            assertTrue(waiter.isRunning());

            holder.kill();

            sim.runFor(ofMillis(100));
            assertEquals("a b", rows(url));
        });
    }

    @SimulatedTest(seeds = 1, brokers = 1)
    void aPausedProcessKeepsItsLocksPastTheTimeoutOfOthers(Simulation sim) {
        String url = sim.database(SCHEMA);
        lock(sim, "holder", url, "a").pause(ofSeconds(60));

        assertEquals("HYT00", assertThrows(SQLException.class, () -> merge(begin(url), "a")).getSQLState());
    }

    @SimulatedTest(seeds = 1, brokers = 1)
    void theDatabaseResolvesADeadlock(Simulation sim) throws SQLException {
        String url = sim.database(SCHEMA, "insert into seen values ('a'), ('b')");
        var processes = Stream.of("a b c", "b a d").map(ids -> sim.process("app-" + ids.charAt(0), () -> {
            Connection connection = merge(begin(url), ids.substring(0, 1));
            Thread.sleep(100);
            merge(connection, ids.split(" ")).commit();
        })).toList();

        processes.forEach(SimulatedProcess::awaitExit);

        assertEquals("a b c d", rows(url));
    }

    @ParameterizedTest
    @CsvSource({"BEFORE_DATABASE_COMMIT, ''", "AFTER_DATABASE_COMMIT, a", "AFTER_STATEMENT, a"})
    void aCrashLandsBetweenTwoStatements(Moment moment, String expected) {
        SMALL.run(sim -> {
            String url = sim.database(SCHEMA);
            sim.process("app", () -> {
                Thread.sleep(10);
                merge(DriverManager.getConnection(url), "a", "b");
            }).crashAt(moment);
            sim.runFor(ofMillis(500));
            assertEquals(expected, rows(url));
        });
    }

    @SimulatedTest(seeds = 1, brokers = 1)
    void aCommitLosesItsResponse(Simulation sim) throws SQLException {
        String url = sim.database(SCHEMA);

        sim.process("app", () -> {
            Connection connection = merge(begin(url), "a");
            assertEquals("08006", assertThrows(SQLException.class, connection::commit).getSQLState());
            assertFalse(connection.isValid(1));
        }).loseNextDatabaseCommitResponse().awaitExit();

        assertEquals("a", rows(url));
    }

    @SimulatedTest(seeds = 1, brokers = 1)
    void onlyAStatementThatCommitsWritesLosesItsResponse(Simulation sim) {
        String url = sim.database(SCHEMA);

        sim.process("app", () -> {
            Statement sql = DriverManager.getConnection(url).createStatement();
            List.of("set schema public", "/* a */ with t as (select 1 x) select x from t", "begin",
                    "insert into seen values ('a')").forEach(each -> assertDoesNotThrow(() -> sql.execute(each)));
            assertThrows(SQLException.class, () -> sql.execute("commit;"));
        }).loseNextDatabaseCommitResponse().awaitExit();
    }

    @Test
    void aDatabaseOfTheProcessGetsAWarning() {
        assertFails(SMALL, sim -> {
            sim.process("app", () -> DriverManager.getConnection("jdbc:h2:mem:cache")).awaitExit();
            throw new AssertionError();
        }, "warning: Process app opens a database that Simulation.database has not created");
    }

    @Test
    void theEndOfARunClosesItsConnectionsToADatabaseOfTheTest() throws SQLException {
        String url = "jdbc:h2:mem:own";
        try (Connection own = DriverManager.getConnection(url); Statement sql = own.createStatement()) {
            sql.execute(SCHEMA + "; insert into seen values ('a')");

            SMALL.run(sim -> List.of("holder", "waiter").forEach(name -> lock(sim, name, url, "a")));

            assertFalse(sql.executeQuery("select 1 from information_schema.sessions offset 1 row").next());
        }
    }

    @Test
    void theScenarioHasTheStatements() {
        assertFails(SMALL, sim -> {
            String url = sim.database(SCHEMA);
            lock(sim, "app", url, "order-1").kill();
            assertEquals("order-1", rows(url));
        }, "SQL merge into seen values (?) [order-1]", "the database rolls back its writes");
    }

    @Test
    void aProcessMustOpenItsOwnConnection() {
        assertFails(SMALL, sim -> {
            Connection ofTest = begin(sim.database(SCHEMA));
            sim.process("app", () -> merge(ofTest, "a")).awaitExit();
        }, "uses a JDBC connection of the test");
    }

    @Test
    void aDatabaseInFilesIsRejected() {
        FailingRuns.assertProcessFails(() -> begin("jdbc:h2:" + System.getProperty("java.io.tmpdir") + "/shop"),
                "opens the database jdbc:h2:", "use an in-memory database");
    }
}
