package dev.seedlog.testkit;

import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.sim.oracle.ReplicaWatch;
import dev.seedlog.simjvm.SimulatedJvm;
import dev.seedlog.testkit.Supervisor.Role;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * One run of a {@link SimulatedTest}: a cluster and the processes of an application, in virtual time.
 *
 * <p>The test method is simulated, too. It may use Kafka's clients, {@code Thread.sleep}, futures and random numbers,
 * and they repeat with the seed. One thread runs at a time, until it waits. Time passes only when all threads wait. The
 * run ends with the test method, and needs no cleanup.
 */
public final class Simulation extends DrivenCluster {

    /**
     * The records that the test reads follow the cluster's commits and the markers of transactions within this time.
     */
    private static final Duration SETTLE_TIME = Duration.ofMillis(100);

    private final SimulatedRun run;
    private final long seed;
    private boolean allowsDataLoss;
    private long feedsEndNanos;

    Simulation(SimulatedRun run, long seed) {
        super(run.cluster(), run);
        this.run = run;
        this.seed = seed;
    }

    /** The seed of this run. */
    public long seed() {
        return seed;
    }

    /**
     * Starts a process from a lambda, which must create all clients and threads that a crash should end. This is the
     * quick way, but static fields and system properties survive a crash.
     *
     * @param name its name in reports, and its host name
     * @throws IllegalArgumentException if the name is taken
     */
    public SimulatedProcess process(String name, SimulatedProcess.Main main) {
        return new SimulatedProcess(run, run.call(() -> run.start(name, Role.APPLICATION, main::run)));
    }

    /**
     * Starts a process from a main class. A crash erases its static fields and system properties, as {@link
     * JavaCommand} describes.
     */
    public SimulatedProcess process(String name, Class<?> mainClass, String... arguments) {
        return process(name, JavaCommand.of(mainClass, arguments));
    }

    /** Starts a process from a main class, with further options. */
    public SimulatedProcess process(String name, JavaCommand command) {
        SimulatedJvm.Main main = command.toMain(run.statics());
        return new SimulatedProcess(run, run.call(() -> run.start(name, Role.APPLICATION, main)));
    }

    /**
     * Creates an H2 database in memory, which survives all crashes and ends with the run. The test brings
     * {@code com.h2database:h2}.
     *
     * @param statements SQL that sets it up; none if the application migrates its schema
     * @return its JDBC URL, for no user or the user {@code sa}, with an empty password
     */
    public String database(String... statements) {
        return run.databases().create(statements);
    }

    /**
     * Produces input in the background, at an even pace. Each record is written exactly once and in order, in spite of
     * all faults. Records without a key or a partition go to the partitions in turn.
     *
     * @param record makes the records 0 to {@code count - 1}, with strings or byte arrays as keys and values
     */
    public void feed(int count, Duration duration, IntFunction<ProducerRecord<?, ?>> record) {
        if (count < 0) {
            throw new IllegalArgumentException("a feed cannot have " + count + " records");
        }
        long nanos = SimulatedRun.nanosOf(duration);
        Feed feed = new Feed(run, IntStream.range(0, count).mapToObj(record).map(Feed::serialize).toList(),
                nanos / Math.max(1, count));
        feedsEndNanos = Math.max(feedsEndNanos, run.world().nowNanos() + nanos);
        run.run(() -> run.start("feed-" + (run.processes(Role.FEED).count() + 1), Role.FEED, feed::produce));
    }

    /**
     * Injects faults that the seed draws, and returns when the last one has ended. Brokers are killed, restarted and
     * paused, lose their power, and are partitioned from each other and from processes. No fault loses a record that
     * was acknowledged with {@code acks=all}.
     *
     * @param duration the time in which faults begin; the application should have work during all of it
     * @param victims the processes that also crash, pause, lose responses and are isolated, often at a {@link Moment};
     *     in some seeds they are also stopped and started, as in a deployment
     */
    public void injectFaults(Duration duration, SimulatedProcess... victims) {
        List<Supervisor> supervisors = Stream.of(victims).map(SimulatedProcess::supervisor).toList();
        run.run(() -> run.faults().inject(SimulatedRun.nanosOf(duration), supervisors));
        run.awaitEndOfFaults();
    }

    /**
     * Cuts the power of a broker, which loses a random part of its unflushed writes. It stays down until {@link
     * Broker#restart}.
     *
     * @throws IllegalStateException if acknowledged records could be lost, unless the test {@linkplain #allowDataLoss
     *     allows that}
     */
    public void cutPower(Broker broker) {
        run.run(() -> {
            SimulatedNode node = run.cluster().node(broker.id());
            if (!allowsDataLoss && !run.cluster().oracle().allowsPowerCut(node.server())) {
                throw new IllegalStateException("a power cut of " + broker
                        + " could lose acknowledged records, because "
                        + "no other replica is sure to have them: call allowDataLoss() first if the test means that");
            }
            node.powerCut();
        });
    }

    /** Lets {@link #cutPower} or an unclean election destroy acknowledged records. Random faults still do not. */
    public void allowDataLoss() {
        allowsDataLoss = true;
        run.cluster().allowDataLoss();
    }

    /** Lets virtual time pass. */
    public void runFor(Duration duration) {
        run.sleep(SimulatedRun.nanosOf(duration));
    }

    /**
     * Waits until a condition holds. It is polled, at first every 10 ms and in the end every second.
     *
     * @throws AssertionError after ten minutes of virtual time
     */
    public void awaitUntil(BooleanSupplier condition) {
        awaitUntil(SimulatedRun.TIMEOUT, condition);
    }

    /** Waits as {@link #awaitUntil(BooleanSupplier)} does, with another timeout. */
    public void awaitUntil(Duration timeout, BooleanSupplier condition) {
        run.await(timeout, () -> condition.getAsBoolean() ? null : "The awaited condition does not hold");
    }

    /**
     * Waits until all feeds have ended, and a group has committed every record of a topic. No record is delivered to
     * the group again after that. For a share group, each record is accepted, rejected or at its delivery limit.
     *
     * @throws AssertionError after ten minutes of virtual time
     */
    public void awaitConsumed(String group, String topic) {
        awaitInput(topic);
        CommittedRecords records = run.journal().records();
        run.await(SimulatedRun.TIMEOUT, () -> {
            List<RecordRange> lag = records.lag(group, topic);
            if (lag.isEmpty()) {
                return null;
            }
            Set<String> groups = records.offsets().keySet();
            return "Group '" + group + "' has not committed "
                    + (groups.contains(group) ? lag
                            : "any offset" + (groups.isEmpty() ? "" : " (only " + groups + " have)"));
        });
        runFor(SETTLE_TIME);
    }

    /** Waits until all feeds have ended and a topic has records, so that no check passes for lack of input. */
    void awaitInput(String topic) {
        run.sleep(feedsEndNanos - run.world().nowNanos());
        run.await(SimulatedRun.TIMEOUT, () -> run.processes(Role.FEED).anyMatch(Supervisor::isRunning)
                ? "The cluster has not accepted all records of a feed" : null);
        runFor(SETTLE_TIME);
        run.await(SimulatedRun.TIMEOUT,
                () -> run.journal().records().of(topic).isEmpty() ? "Topic '" + topic + "' has no records" : null);
    }

    /**
     * All records that were ever committed to a topic, by partition and offset, as UTF-8 strings. Those of aborted and
     * open transactions are left out. This takes a millisecond, and works during any fault.
     */
    public List<ConsumerRecord<String, String>> records(String topic) {
        return records(topic, new StringDeserializer(), new StringDeserializer());
    }

    /** The {@linkplain #records(String) records} of a topic with other types of keys and values. */
    public <K, V> List<ConsumerRecord<K, V>> records(String topic, Deserializer<K> keys, Deserializer<V> values) {
        // A record that has just been acknowledged must be among them.
        run.sleep(ReplicaWatch.BATCH_NANOS);
        return run.journal().records().of(topic).stream().map(raw -> CommittedRecords.deserialize(raw, keys, values))
                .toList();
    }

    /** Waits until all feeds have ended, and begins the checks of an application that turns input into output. */
    public PipelineAssert assertPipeline(String inputTopic, String outputTopic) {
        awaitInput(inputTopic);
        return new PipelineAssert(run, inputTopic, outputTopic);
    }
}
