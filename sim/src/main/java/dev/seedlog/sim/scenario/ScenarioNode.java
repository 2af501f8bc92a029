package dev.seedlog.sim.scenario;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.metadata.BrokerImage;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.sim.cluster.ReplicaLog;
import dev.seedlog.sim.cluster.ServerNode;
import dev.seedlog.simworld.SimNetwork;
import dev.seedlog.simworld.SimNode;
import dev.seedlog.simworld.SimOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/** A node of a scenario, with its faults and expectations. Each method returns the node itself. */
public final class ScenarioNode {

    private final Story story;
    private final ServerNode server;
    /** Its logs when it was last healed, resumed or started. */
    private final Map<TopicPartition, ReplicaLog> before = new TreeMap<>();

    ScenarioNode(Story story, ServerNode server) {
        this.story = story;
        this.server = server;
    }

    /** The node id. */
    public int id() {
        return server.id();
    }

    ServerNode server() {
        return server;
    }

    private SimNode machine() {
        return server.node();
    }

    private SimNetwork network() {
        return story.cluster().world().network();
    }

    /** Expects the process to run until it is killed or stopped. */
    void mustRun() {
        story.setMustRun(server, true);
    }

    private void mayEnd() {
        story.setMustRun(server, false);
    }

    private ScenarioNode does(String what) {
        story.timeline().note(this + " " + what);
        return this;
    }

    private List<SimNode> others(Predicate<ServerNode> which) {
        List<SimNode> others = new ArrayList<>();
        for (ServerNode other : story.cluster().nodes()) {
            if (other != server && which.test(other)) {
                others.add(other.node());
            }
        }
        return others;
    }

    /** Partitions the node from the other brokers, in both directions. Clients can still connect. */
    public ScenarioNode isolateFromBrokers() {
        network().partition(List.of(machine()), others(ServerNode::isBroker));
        return does("is cut off from the other brokers");
    }

    /** Partitions the node from all other nodes, in both directions. Clients can still connect. */
    public ScenarioNode isolateFromNodes() {
        network().partition(List.of(machine()), others(node -> true));
        return does("is cut off from the other nodes");
    }

    /** Partitions the node from another one, in both directions. */
    public ScenarioNode isolateFrom(ScenarioNode other) {
        network().partition(List.of(machine()), List.of(other.machine()));
        return does("is cut off from " + other);
    }

    /** Ends all partitions between the node and other nodes. */
    public ScenarioNode heal() {
        remember();
        for (SimNode other : others(node -> true)) {
            network().unblock(machine(), other);
            network().unblock(other, machine());
        }
        return does("is reached by all again");
    }

    /** Kills the process, as with SIGKILL. */
    public ScenarioNode kill() {
        mayEnd();
        machine().kill();
        return does("is killed");
    }

    /** Kills the process at a random moment of its next turn that writes. */
    public ScenarioNode killWhenItWrites() {
        mayEnd();
        machine().killInWritingTurn();
        return does("is to be killed when it writes");
    }

    /** Pauses the process at a random moment of its next turn that writes. The results of the turn are held back. */
    public ScenarioNode pauseWhenItWrites() {
        machine().inWritingTurn(machine()::pause);
        return does("is to be paused when it writes");
    }

    /** Cuts the machine's power. A random part of the unflushed data is lost. */
    public ScenarioNode powerCut() {
        mayEnd();
        story.cluster().powerCut(server);
        return does("loses its power");
    }

    /** Cuts the machine's power and replaces its disk by an empty one. */
    public ScenarioNode loseDisk() {
        mayEnd();
        story.cluster().loseDisk(server);
        return does("loses its disk");
    }

    /** Shuts the process down, and expects exit status 0. */
    public ScenarioNode stop() {
        mayEnd();
        machine().stop();
        does("is stopped");
        story.await(this + " stops with status 0", () -> !machine().running() && machine().exitStatus() == 0,
                () -> machine().running() ? "it runs" : "status " + machine().exitStatus());
        return this;
    }

    /** Pauses the process, as a long garbage collection does. Data that is sent to it waits. */
    public ScenarioNode pause() {
        machine().pause();
        return does("is paused");
    }

    /** Resumes the process. */
    public ScenarioNode resume() {
        remember();
        machine().resume();
        return does("is resumed");
    }

    /** Starts the node again. */
    public ScenarioNode start() {
        remember();
        server.start();
        mustRun();
        return does("is started");
    }

    /** Starts the node again, with another port for its controller. */
    public ScenarioNode startElsewhere() {
        server.moveController();
        return start();
    }

    /** Sets the latency of the link to another node, in this direction only. */
    public ScenarioNode slowLinkTo(ScenarioNode other, long latencyMs) {
        network().setLatency(machine(), other.machine(), latencyMs * Story.MILLI, latencyMs * Story.MILLI);
        return does("sends to " + other + " over a link of " + latencyMs + " ms");
    }

    /** Blocks all flushes of the disk until {@link #unstickDisk}. */
    public ScenarioNode stickDisk() {
        machine().disk().faults().stick();
        return does("has a disk that is stuck");
    }

    /** Lets the blocked flushes of the disk complete. */
    public ScenarioNode unstickDisk() {
        machine().disk().faults().unstick();
        return does("has a disk that works again");
    }

    /** Ends all faults of the node, and starts it if it is down. */
    void recover() {
        SimOptions.NetworkOptions links = story.cluster().world().options().network();
        for (SimNode other : others(node -> true)) {
            network().setLatency(machine(), other, links.minLatencyNanos(), links.maxLatencyNanos());
        }
        if (machine().paused()) {
            machine().resume();
        }
        if (!machine().running()) {
            start();
        }
        // Cancels a planned kill.
        machine().inWritingTurn(() -> {});
        machine().disk().faults().unstick();
        mustRun();
    }

    private void remember() {
        before.clear();
        for (TopicPartition partition : story.cluster().recorder().partitions()) {
            ReplicaLog log = log(partition);
            if (log != null) {
                before.put(partition, log);
            }
        }
    }

    private ReplicaLog log(TopicPartition partition) {
        return log(server, partition);
    }

    private ReplicaLog log(ServerNode node, TopicPartition partition) {
        return story.cluster().log(node, partition);
    }

    /**
     * Expects that the node truncates the first partition of the first topic to exactly this offset. The reference is
     * its log when it was last healed, resumed or started.
     */
    public ScenarioNode expectTruncatedTo(long offset) {
        return expectTruncatedTo(story.firstPartition(), offset);
    }

    /** The same for another partition, such as {@code orders-0}. */
    public ScenarioNode expectTruncatedTo(String partition, long offset) {
        return expectTruncatedTo(Story.partition(partition), offset);
    }

    private ScenarioNode expectTruncatedTo(TopicPartition partition, long offset) {
        ReplicaLog had = before.get(partition);
        if (had == null || had.endOffset() <= offset) {
            throw story.failure(this + " has more of " + partition + " than " + offset + " records to throw away",
                    had == null ? "it has none" : "it had " + had.endOffset(), null);
        }
        story.await(this + " truncates " + partition + " to " + offset,
                () -> kept(had, partition) == offset,
                () -> "it has kept " + kept(had, partition) + " of " + had.endOffset());
        return this;
    }

    private long kept(ReplicaLog had, TopicPartition partition) {
        ReplicaLog has = log(partition);
        if (has == null) {
            return 0;
        }
        // Records that only one of the logs has deleted or compacted count as equal.
        long end = Math.min(had.endOffset(), has.endOffset());
        return had.records().headMap(end).keySet().stream().filter(offset -> has.records().containsKey(offset)
                && !has.records().get(offset).equals(had.records().get(offset))).findFirst().orElse(end);
    }

    /**
     * Expects that the node joins the ISR of a partition such as {@code orders-0}, with all records that clients know
     * to be written.
     */
    public ScenarioNode expectInSync(String name) {
        TopicPartition partition = Story.partition(name);
        story.await(this + " is in the ISR of " + partition,
                () -> story.image(partition).isr().containsInt(id()), () -> story.text(partition));
        long known = story.cluster().recorder().counts()
                .knownEnd(story.cluster().recorder().presentKey(partition));
        int leader = story.image(partition).leader();
        long shared = kept(log(story.node(leader), partition), partition);
        if (shared < known) {
            throw story.failure(this + " has the log of " + partition + ", up to " + known,
                    "it matches the leader, node " + leader + ", only up to " + shared, null);
        }
        return this;
    }

    /** Expects that the node is in the ISR of all its partitions, with exactly the records of the leader. */
    public ScenarioNode expectCaughtUp() {
        story.await(this + " has caught up", () -> behind().isEmpty(), this::behind);
        return this;
    }

    /** Describes the partitions where the node differs from the leader; empty if there are none. */
    private String behind() {
        StringBuilder behind = new StringBuilder();
        for (TopicPartition partition : story.cluster().recorder().partitions()) {
            PartitionImage image = story.image(partition);
            if (image == null || !image.replicas().containsInt(id())) {
                continue;
            }
            if (!image.hasLeader() || !image.isr().containsInt(id())) {
                behind.append(story.text(partition)).append("; ");
                continue;
            }
            ReplicaLog mine = log(partition);
            ReplicaLog leaders = log(story.node(image.leader()), partition);
            if (mine == null || leaders == null || mine.endOffset() != leaders.endOffset()
                    || !mine.records().equals(leaders.records())) {
                behind.append(partition).append(": it ends at ").append(mine == null ? 0 : mine.endOffset())
                        .append(", its leader's at ").append(leaders == null ? 0 : leaders.endOffset()).append("; ");
            }
        }
        return behind.toString();
    }

    /** Expects that the controller fences the broker. */
    public ScenarioNode expectFenced() {
        story.await(this + " is fenced", () -> broker() != null && broker().fenced(), this::registration);
        return this;
    }

    /** Expects that the node runs and its broker is registered and not fenced. */
    public ScenarioNode expectServing() {
        story.await(this + " serves", () -> machine().running() && machine().bootstrap() != null
                && (!server.isBroker() || broker() != null && broker().isActive()), this::registration);
        return this;
    }

    /** Expects that the metadata has the log directories of this broker (KIP-858). */
    public ScenarioNode expectNamesItsDirectories() {
        story.await(this + " has named its log directories", () -> broker() != null && !broker().logDirs().isEmpty(),
                this::registration);
        return this;
    }

    /** Expects that the process ends by itself, with an error that contains this text. */
    public ScenarioNode expectFails(String text) {
        mayEnd();
        story.await(this + " fails with: " + text, () -> !machine().running()
                && String.valueOf(machine().fatalReason()).contains(text), () -> "" + machine().fatalReason());
        return this;
    }

    /** Expects that the process ends. */
    public ScenarioNode expectDown() {
        story.await(this + " is down", () -> !machine().running(), () -> "it runs");
        return this;
    }

    private BrokerImage broker() {
        return story.image().cluster().broker(id());
    }

    private String registration() {
        return (machine().running() ? "it runs, " : "it does not run, ") + (broker() == null ? "not registered"
                : broker().fenced() ? "fenced" : "not fenced");
    }

    @Override
    public String toString() {
        return "node " + id();
    }
}
