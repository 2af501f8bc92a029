package dev.seedlog.sim.scenario;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.metadata.BrokerImage;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.sim.cluster.ReplicaLog;
import dev.seedlog.simworld.SimNetwork;
import dev.seedlog.simworld.SimNode;
import dev.seedlog.testkit.SimulatedNode;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A node of a scenario: the faults of a {@link SimulatedNode}, and expectations about its logs. Each method returns the
 * node itself.
 */
public final class ScenarioNode {

    private final Story story;
    private final SimulatedNode node;
    /** Its logs when it was last healed, resumed or started. */
    private final Map<TopicPartition, ReplicaLog> before = new TreeMap<>();

    ScenarioNode(Story story, SimulatedNode node) {
        this.story = story;
        this.node = node;
    }

    /** The node id. */
    public int id() {
        return node.id();
    }

    SimulatedNode node() {
        return node;
    }

    private SimNode machine() {
        return node.machine();
    }

    private SimNetwork network() {
        return story.cluster().world().network();
    }

    private ScenarioNode does(String what) {
        story.cluster().note(this + " " + what);
        return this;
    }

    /** Partitions the node from the other brokers, in both directions. Clients can still connect. */
    public ScenarioNode isolateFromBrokers() {
        story.cluster().partition(List.of(node),
                story.cluster().brokers().stream().filter(other -> other != node).toList());
        return this;
    }

    /** Partitions the node from all other nodes, in both directions. Clients can still connect. */
    public ScenarioNode isolateFromNodes() {
        node.isolate();
        return this;
    }

    /** Partitions the node from another one, in both directions. */
    public ScenarioNode isolateFrom(ScenarioNode other) {
        story.cluster().partition(List.of(node), List.of(other.node));
        return this;
    }

    /** Ends all partitions between the node and other nodes. */
    public ScenarioNode heal() {
        remember();
        node.heal();
        return this;
    }

    /** Kills the process, as with SIGKILL. */
    public ScenarioNode kill() {
        node.kill();
        return this;
    }

    /** Kills the process at a random moment of its next turn that writes. */
    public ScenarioNode killWhenItWrites() {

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
        node.powerCut();
        return this;
    }

    /** Cuts the machine's power and replaces its disk by an empty one. */
    public ScenarioNode loseDisk() {
        node.loseDisk();
        return this;
    }

    /** Shuts the process down, and expects exit status 0. */
    public ScenarioNode stop() {
        node.stop();
        return this;
    }

    /** Pauses the process, as a long garbage collection does. Data that is sent to it waits. */
    public ScenarioNode pause() {
        node.pause();
        return this;
    }

    /** Resumes the process. */
    public ScenarioNode resume() {
        remember();
        node.resume();
        return this;
    }

    /** Starts the node again. */
    public ScenarioNode start() {
        remember();
        node.start();
        return this;
    }

    /** Starts the node again, with another port for its controller. */
    public ScenarioNode startElsewhere() {
        node.server().moveController();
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

    private void remember() {
        before.clear();
        for (TopicPartition partition : story.recorder().partitions()) {
            ReplicaLog log = log(partition);
            if (log != null) {
                before.put(partition, log);
            }
        }
    }

    private @Nullable ReplicaLog log(TopicPartition partition) {
        return node.server().log(partition);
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
            throw story.cluster().failure(
                    this + " has more of " + partition + " than " + offset + " records to throw away",
                    had == null ? "it has none" : "it had " + had.endOffset());
        }
        story.cluster().awaitUntil(this + " truncates " + partition + " to " + offset,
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
        story.cluster().awaitUntil(this + " is in the ISR of " + partition,
                () -> story.requireImage(partition).isr().containsInt(id()), () -> story.text(partition));
        long known = story.recorder().counts()
                .knownEnd(requireNonNull(story.recorder().presentKey(partition)));
        int leader = story.requireImage(partition).leader();
        long shared = kept(requireNonNull(story.cluster().node(leader).server().log(partition)), partition);
        if (shared < known) {
            throw story.cluster().failure(this + " has the log of " + partition + ", up to " + known,
                    "it matches the leader, node " + leader + ", only up to " + shared);
        }
        return this;
    }

    /** Expects that the node is in the ISR of all its partitions, with exactly the records of the leader. */
    public ScenarioNode expectCaughtUp() {
        story.cluster().awaitUntil(this + " has caught up", () -> behind().isEmpty(), this::behind);
        return this;
    }

    /** Describes the partitions where the node differs from the leader; empty if there are none. */
    private String behind() {
        StringBuilder behind = new StringBuilder();
        for (TopicPartition partition : story.recorder().partitions()) {
            PartitionImage image = story.image(partition);
            if (image == null || !image.replicas().containsInt(id())) {
                continue;
            }
            if (!image.hasLeader() || !image.isr().containsInt(id())) {
                behind.append(story.text(partition)).append("; ");
                continue;
            }
            ReplicaLog mine = log(partition);
            ReplicaLog leaders = story.cluster().node(image.leader()).server().log(partition);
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
        story.cluster().awaitUntil(this + " is fenced", () -> broker() != null && broker().fenced(),
                node.server()::describe);
        return this;
    }

    /** Expects that the node runs and its broker is registered and not fenced. */
    public ScenarioNode expectServing() {
        node.awaitServing();
        return this;
    }

    /** Expects that the metadata has the log directories of this broker (KIP-858). */
    public ScenarioNode expectNamesItsDirectories() {
        story.cluster().awaitUntil(this + " has named its log directories",
                () -> broker() != null && !broker().logDirs().isEmpty(),
                node.server()::describe);
        return this;
    }

    /** Expects that the process ends by itself, with an error that contains this text. */
    public ScenarioNode expectFails(String text) {
        String reason = String.valueOf(node.awaitExit().exitReason());
        if (!reason.contains(text)) {
            throw story.cluster().failure(this + " fails with: " + text, reason);
        }
        return this;
    }

    /** Expects that the process ends. */
    public ScenarioNode expectDown() {
        story.cluster().awaitUntil(this + " is down", () -> !node.isRunning(), () -> "it runs");
        return this;
    }

    private @Nullable BrokerImage broker() {
        return story.image().cluster().broker(id());
    }

    @Override
    public String toString() {
        return "node " + id();
    }
}
