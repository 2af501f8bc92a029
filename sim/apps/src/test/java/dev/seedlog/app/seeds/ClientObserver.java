package dev.seedlog.app.seeds;

import dev.seedlog.sim.report.Report;
import dev.seedlog.sim.workload.history.Recorder;
import dev.seedlog.sim.workload.history.Scope;
import dev.seedlog.simjvm.ProcessObserver;
import dev.seedlog.simworld.SimWorld;
import java.io.PrintStream;
import java.lang.System.Logger.Level;

/**
 * Records a client's uncaught exception as a violation, and what its connections show. It prints the client's
 * log if {@code -Dseedlog.client} matches.
 */
record ClientObserver(String client, SimWorld world, Recorder recorder, ConnectionWatch watch,
        PrintStream out) implements ProcessObserver {

    private static final String LOGGED_CLIENT = System.getProperty("seedlog.client", "");

    @Override
    public boolean isLogged(Level level, String className) {
        return client.matches(LOGGED_CLIENT) && level != Level.TRACE;
    }

    @Override
    public void onLog(Level level, String className, String line) {
        out.println(Report.seconds(world.nowNanos()) + " " + level + " " + line);
    }

    @Override
    public void onUncaught(Throwable thrown) {
        thrown.printStackTrace(out);
        recorder.broken("client-failed", Scope.CLUSTER, client + ": " + thrown);
    }

    @Override
    public void onWrite(long connection, byte[] bytes) {
        watch.onBytes(connection, true, bytes);
    }

    @Override
    public boolean onReceive(long connection, byte[] bytes) {
        watch.onBytes(connection, false, bytes);
        return true;
    }
}
