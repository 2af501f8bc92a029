package dev.seedlog.testkit;

import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.sim.oracle.replica.ReplicaWatch;
import dev.seedlog.sim.rule.RuleSet;
import dev.seedlog.simjvm.SimulatedJvm;
import dev.seedlog.testkit.Supervisor.Role;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.jspecify.annotations.Nullable;

/**
 * The API through which a {@link SimulatedTest} starts application processes, injects faults and inspects records. An
 * instance represents one run, in which a cluster and the application execute in virtual time.
 *
 * <p>The test method is simulated too. It may use Kafka clients, {@code Thread.sleep}, futures and random numbers, all
 * of which behave deterministically for a given seed. Only one thread runs at a time, and it runs until it blocks.
 * Virtual time advances only when all threads are blocked. The run ends when the test method returns, and needs no
 * cleanup.
 */
public final class Simulation extends DrivenCluster {

    /** The time allowed for committed records and transaction markers to become visible to the test. */
    private static final Duration SETTLE_TIME = Duration.ofMillis(100);

    private final SimulatedRun run;
    private final long seed;
    private boolean allowsDataLoss;
    private long feedsEndNanos;

    Simulation(SimulatedRun run, long seed) {
        super(run.cluster(), run, new RuleSet());
        this.run = run;
        this.seed = seed;
    }

    @Override
    void await(Supplier<@Nullable String> obstacle) {
        run.await(SimulatedRun.TIMEOUT, obstacle);
    }

    /** The seed of this run. */
    public long seed() {
        return seed;
    }

    /**
     * Starts a process that runs a lambda. All clients and threads that a crash should terminate must be created inside
     * the lambda. This is faster than starting a main class, but static fields and system properties survive a crash.
     *
     * @param name the process name, which appears in reports and is also the host name
     * @throws IllegalArgumentException if the name is already in use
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

    /** Starts a process from a main class, with the additional options in the command. */
    public SimulatedProcess process(String name, JavaCommand command) {
        SimulatedJvm.Main main = command.toMain(run.statics());
        return new SimulatedProcess(run, run.call(() -> run.start(name, Role.APPLICATION, main)));
    }

    /**
     * Creates an in-memory H2 database that survives all crashes and is dropped when the run ends. The test class path
     * must include {@code com.h2database:h2}.
     *
     * @param statements SQL statements that initialize the database; omit them if the application creates its own
     *     schema
     * @return the JDBC URL. Connect without a user or as user {@code sa}, with an empty password
     */
    public String database(String... statements) {
        return run.databases().create(statements);
    }

    /**
     * Produces input records in the background, spread evenly over the duration. Each record is written exactly once
     * and in order, regardless of faults. Records with neither a key nor a partition are distributed round-robin.
     *
     * @param record creates the record for each index from 0 to {@code count - 1}; keys and values must be strings or
     *     byte arrays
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
     * Injects random faults generated from the seed, and returns when the last fault has ended. Brokers are killed,
     * restarted and paused, lose power, and are partitioned from each other and from application processes. These
     * faults never lose a record that was acknowledged with {@code acks=all}.
     *
     * @param duration the period during which faults start; the application should be busy for the entire period
     * @param victims the application processes to subject to crashes, pauses, lost responses and network isolation,
     *     often at a {@link Moment}. Some seeds also stop and start these processes, as a deployment would
     */
    public void injectFaults(Duration duration, SimulatedProcess... victims) {
        List<Supervisor> supervisors = Stream.of(victims).map(SimulatedProcess::supervisor).toList();
        run.run(() -> run.faults().inject(SimulatedRun.nanosOf(duration), supervisors));
        run.awaitEndOfFaults();
    }

    /**
     * Simulates a power failure on a broker, which loses a random part of its unflushed writes. The broker stays down
     * until {@link Broker#restart} is called.
     *
     * @throws IllegalStateException if acknowledged records could be lost and the test has not called
     *     {@link #allowDataLoss}
     */
    public void cutPower(Broker broker) {
        run.run(() -> {
            SimulatedNode node = run.cluster().node(broker.id());
            if (!allowsDataLoss && !run.cluster().oracle().allowsPowerCut(node.server())) {
                throw new IllegalStateException("a power cut of " + broker
                        + " could lose acknowledged records, because no other replica is sure to have them: call"
                        + " allowDataLoss() first if this is intended");
            }
            node.powerCut();
        });
    }

    /**
     * Allows {@link #cutPower} or an unclean leader election to lose acknowledged records. Random faults still never
     * lose acknowledged records.
     */
    public void allowDataLoss() {
        allowsDataLoss = true;
        run.cluster().allowDataLoss();
    }

    /** Runs the simulation for the given amount of virtual time. */
    public void runFor(Duration duration) {
        run.sleep(SimulatedRun.nanosOf(duration));
    }

    /**
     * Waits until a condition is true. The polling interval starts at 10 ms and grows to one second.
     *
     * @throws AssertionError after ten minutes of virtual time
     */
    public void awaitUntil(BooleanSupplier condition) {
        awaitUntil(SimulatedRun.TIMEOUT, condition);
    }

    /** Like {@link #awaitUntil(BooleanSupplier)}, with the given timeout in virtual time. */
    public void awaitUntil(Duration timeout, BooleanSupplier condition) {
        run.await(timeout, () -> condition.getAsBoolean() ? null : "The awaited condition does not hold");
    }

    /**
     * Waits until all {@link #feed} input has been produced and the group has committed offsets past every record in
     * the topic. After that, no record is redelivered to the group. For a share group, waits until every record has
     * been accepted, has been rejected, or has reached its delivery limit.
     *
     * @throws AssertionError after ten minutes of virtual time
     */
    public void awaitConsumed(String group, String topic) {
        awaitInput(topic);
        run.await(SimulatedRun.TIMEOUT, () -> run.journal().records().describeLag(group, topic));
        runFor(SETTLE_TIME);
    }

    /** Waits until all feeds have finished and the topic has records, so that assertions cannot pass on empty input. */
    void awaitInput(String topic) {
        run.sleep(feedsEndNanos - run.world().nowNanos());
        run.await(SimulatedRun.TIMEOUT, () -> run.processes(Role.FEED).anyMatch(Supervisor::isRunning)
                ? "The cluster has not accepted all records of a feed" : null);
        runFor(SETTLE_TIME);
        run.await(SimulatedRun.TIMEOUT,
                () -> run.journal().records().of(topic).isEmpty() ? "Topic '" + topic + "' has no records" : null);
    }

    /**
     * Returns all records ever committed to a topic, ordered by partition and offset and decoded as UTF-8 strings.
     * Records in aborted or open transactions are excluded. The call takes one millisecond of virtual time and works
     * during any fault.
     */
    public List<ConsumerRecord<String, String>> records(String topic) {
        return records(topic, new StringDeserializer(), new StringDeserializer());
    }

    /** Like {@link #records(String)}, with the given key and value deserializers. */
    public <K, V> List<ConsumerRecord<K, V>> records(String topic, Deserializer<K> keys, Deserializer<V> values) {
        // Wait briefly, so that the result includes a record that was just acknowledged.
        run.sleep(ReplicaWatch.BATCH_NANOS);
        return run.journal().records().of(topic).stream().map(KafkaRecords::of)
                .map(raw -> KafkaRecords.deserialize(raw, keys, values)).toList();
    }

    /**
     * Waits until all {@link #feed} input has been produced, and returns assertions that compare the application's
     * output topic with its input topic.
     */
    public PipelineAssert assertPipeline(String inputTopic, String outputTopic) {
        awaitInput(inputTopic);
        return new PipelineAssert(run, inputTopic, outputTopic);
    }
}
