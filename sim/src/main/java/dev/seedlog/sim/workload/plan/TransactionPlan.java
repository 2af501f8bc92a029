package dev.seedlog.sim.workload.plan;

import dev.seedlog.client.ClientSettings;
import dev.seedlog.client.ConsumeTransformProduce;
import dev.seedlog.client.FetcherSettings;
import dev.seedlog.client.ProducerSettings;
import dev.seedlog.client.TransactionSettings;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The work that is done in transactions.
 *
 * @param topics the topics that only transactions write to
 * @param writers the producers
 * @param pipelines the members of a group that transforms records from topic to topic
 * @param lists the clients that append to lists and read them
 * @param consumers consumers of the topics, with {@code isolation.level=read_committed}
 */
public record TransactionPlan(List<TopicPlan> topics, List<Writer> writers, List<Pipeline> pipelines,
        List<ListClient> lists, List<ConsumerPlan> consumers) {

    /** No transactions. */
    public static final TransactionPlan NONE =
            new TransactionPlan(List.of(), List.of(), List.of(), List.of(), List.of());

    /**
     * A producer that writes to several partitions in each transaction.
     *
     * @param client the settings of the client
     * @param sending the settings of batches
     * @param transaction the settings of transactions; several writers may share a transactional id
     * @param topic the topic that it writes to
     * @param abortPercent the share of transactions that it aborts
     * @param meanPauseNanos the mean pause between transactions
     */
    public record Writer(ClientSettings client, ProducerSettings sending, TransactionSettings transaction,
            String topic, int abortPercent, long meanPauseNanos) {
    }

    /**
     * A member of a group that reads one topic and writes to another.
     *
     * @param client the settings of the client
     * @param settings the settings of the group and of the producer
     * @param input the topic that it reads
     * @param output the topic that it writes to
     */
    public record Pipeline(ClientSettings client, ConsumeTransformProduce.Settings settings, String input,
            String output) {
    }

    /**
     * A client whose transactions append to lists and read them.
     *
     * @param client the settings of the client
     * @param sending the settings of batches
     * @param transaction the settings of transactions; all these clients share a transactional id
     * @param fetching the settings of reads
     * @param topic the topic whose partitions are the lists
     * @param meanPauseNanos the mean pause between transactions
     */
    public record ListClient(ClientSettings client, ProducerSettings sending, TransactionSettings transaction,
            FetcherSettings fetching, String topic, long meanPauseNanos) {
    }

    /** The longest timeout of all transactions; 0 without any. */
    public long longestTimeoutMs() {
        return Stream.of(writers.stream().map(Writer::transaction),
                pipelines.stream().map(pipeline -> pipeline.settings().transaction()),
                lists.stream().map(ListClient::transaction)).flatMap(Function.identity())
                .mapToLong(TransactionSettings::timeoutMs).max().orElse(0);
    }

    /** Copies the lists. */
    public TransactionPlan {
        topics = List.copyOf(topics);
        writers = List.copyOf(writers);
        pipelines = List.copyOf(pipelines);
        lists = List.copyOf(lists);
        consumers = List.copyOf(consumers);
    }
}
