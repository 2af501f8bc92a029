package dev.seedlog.sim.storm;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.HostPort;
import dev.seedlog.cli.ClusterPorts;
import dev.seedlog.cli.LocalCluster;
import dev.seedlog.cli.NodeJvm;
import dev.seedlog.node.Topology;
import dev.seedlog.sim.live.ReservedPorts;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A cluster of local processes behind proxies. Process faults are injected in order on a separate thread, because they
 * may take a while. {@link #nextEvent} returns the next process event.
 */
public final class StormCluster implements Closeable {

    /** The difference between the ports of a node and those of its proxies. */
    private static final int DETOUR = 2_000;
    private static final long READY_SECONDS = 90;

    /**
     * An event of a node's process.
     *
     * @param ready whether it is ready for clients; otherwise it has ended
     * @param status its exit status
     */
    record Event(int node, boolean ready, int status) {
    }

    /** An action on a process or disk. */
    @FunctionalInterface
    private interface ProcessAction {
        void run() throws IOException, InterruptedException;
    }

    private final Parties parties;
    private final ReservedPorts reserved = new ReservedPorts();
    private final ClusterPorts ports;
    private final LocalCluster processes;
    private final Proxy proxy;
    private final CountDownLatch firstReady;
    private final Queue<Event> events = new ConcurrentLinkedQueue<>();
    private final AtomicReference<Throwable> failure = new AtomicReference<>();
    private final ExecutorService hands = Executors.newSingleThreadExecutor(task -> {
        Thread thread = new Thread(task, "hands");
        thread.setDaemon(true);
        return thread;
    });
    private @Nullable SmallDisk disk;

    /**
     * Creates the cluster without starting it.
     *
     * @param folder the directory of the cluster
     * @param jvm the JVM settings
     * @param overrides configurations of all nodes, KEY=VALUE
     */
    public StormCluster(int nodes, Path folder, NodeJvm jvm, List<String> overrides) throws IOException {
        this.parties = new Parties(nodes);
        this.ports = new ClusterPorts(nodes,
                reserved.reserve(first -> numbersOf(new ClusterPorts(nodes, first, DETOUR))), DETOUR);
        this.firstReady = new CountDownLatch(nodes);
        this.processes = new LocalCluster(ports, folder, jvm, overrides, new ProcessListener());
        this.proxy = new Proxy(parties);
        for (Topology.Member node : ports.topology().members()) {
            for (Topology.Listener listener : ports.listeners(node)) {
                proxy.door(node.id(), listener.advertised().port(), listener.bound().port());
            }
        }
    }

    /** The ports of all nodes and of their proxies. */
    private static List<Integer> numbersOf(ClusterPorts ports) {
        return ports.topology().members().stream().flatMap(node -> ports.listeners(node).stream())
                .flatMap(listener -> Stream.of(listener.bound().port(), listener.advertised().port())).distinct()
                .toList();
    }

    /**
     * Gives a node its own small disk, before the start.
     *
     * @throws IOException if mounting is not permitted
     */
    public void giveSmallDisk(int node, long sizeBytes) throws IOException {
        disk = SmallDisk.mount(processes.folder(node).resolve("data"), sizeBytes);
    }

    /**
     * Starts all nodes and waits until they are ready.
     *
     * @throws IOException if they are not ready in time
     */
    public void start() throws IOException, InterruptedException {
        proxy.start();
        processes.start();
        if (!firstReady.await(READY_SECONDS, TimeUnit.SECONDS)) {
            throw new IOException("the nodes were not ready within " + READY_SECONDS + " s; see each node's node.log");
        }
        events.clear();
    }

    /** The bootstrap servers. */
    public List<HostPort> bootstrap() {
        List<HostPort> all = new ArrayList<>();
        for (int node = 1; node <= parties.nodes(); node++) {
            all.add(HostPort.parse(ports.address(node)));
        }
        return all;
    }

    Parties parties() {
        return parties;
    }

    Proxy proxy() {
        return proxy;
    }

    /** The next event. */
    @Nullable Event nextEvent() {
        return events.poll();
    }

    /**
     * Checks the thread for faults.
     *
     * @throws IllegalStateException if it has failed
     */
    void check() {
        Throwable why = failure.get() == null ? proxy.failure() : failure.get();
        if (why != null) {
            throw new IllegalStateException("the storm itself failed: " + why, why);
        }
    }

    private void ask(ProcessAction action) {
        hands.execute(() -> {
            try {
                action.run();
            } catch (IOException | RuntimeException e) {
                failure.set(e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    void startNode(int node) {
        ask(() -> processes.start(node));
    }

    void kill(int node) {
        ask(() -> processes.kill(node));
    }

    void stop(int node) {
        ask(() -> processes.process(node).destroy());
    }

    /** SIGSTOP. */
    void pause(int node) {
        ask(() -> signal(node, "-STOP"));
    }

    /** SIGCONT. */
    void resume(int node) {
        ask(() -> signal(node, "-CONT"));
    }

    /** The process may have ended in the meantime. */
    private void signal(int node, String signal) throws IOException, InterruptedException {
        new ProcessBuilder("kill", signal, String.valueOf(processes.process(node).pid()))
                .redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD).start().waitFor();
    }

    void fillDisk() {
        ask(() -> requireNonNull(disk).fill());
    }

    void freeDisk() {
        ask(() -> requireNonNull(disk).free());
    }

    /** The log files of the nodes, by id. */
    public Map<Integer, Path> logs(int nodes) {
        Map<Integer, Path> logs = new TreeMap<>();
        for (int node = 1; node <= nodes; node++) {
            logs.put(node, log(node));
        }
        return logs;
    }

    private Path log(int node) {
        return processes.folder(node).resolve("node.log");
    }

    /** The last log lines of a node. */
    String lastWords(int node, int lines) {
        try {
            List<String> all = Files.readAllLines(log(node));
            return String.join("\n", all.subList(Math.max(0, all.size() - lines), all.size()));
        } catch (IOException e) {
            return "failed to read the node's log: " + e;
        }
    }

    /**
     * Stops all nodes cleanly.
     *
     * @return a description of those that did not stop cleanly, or an empty string
     */
    public List<String> stopAll() {
        processes.close();
        List<String> bad = new ArrayList<>();
        for (int node = 1; node <= parties.nodes(); node++) {
            if (processes.process(node).isAlive()) {
                bad.add("node " + node + " did not stop");
            }
        }
        return bad;
    }

    /** Kills the remaining processes and unmounts the small disk. */
    @Override
    public void close() {
        hands.shutdownNow();
        for (int node = 1; node <= parties.nodes(); node++) {
            processes.kill(node);
        }
        proxy.close();
        reserved.close();
        if (disk != null) {
            try {
                disk.close();
            } catch (IOException e) {
                failure.compareAndSet(null, e);
            }
            disk = null;
        }
    }

    /** Receives the events of processes. */
    private final class ProcessListener implements LocalCluster.Listener {
        @Override
        public void ready(int node, String address, long pid) {
            events.add(new Event(node, true, 0));
            firstReady.countDown();
        }

        @Override
        public void ended(int node, int status) {
            events.add(new Event(node, false, status));
        }
    }
}
