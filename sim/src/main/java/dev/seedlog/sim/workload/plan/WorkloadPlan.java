package dev.seedlog.sim.workload.plan;

import dev.seedlog.client.ClientSettings;
import dev.seedlog.client.FetcherSettings;
import dev.seedlog.client.ProducerSettings;
import dev.seedlog.env.RandomSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The plans of all clients.
 *
 * @param topics the topics to create
 * @param producers the producers
 * @param consumers the consumers without a group
 * @param members the group members
 * @param admins the administrators
 * @param operators the operators of the cluster
 * @param transactions the transactional clients
 */
public record WorkloadPlan(List<TopicPlan> topics, List<ProducerPlan> producers, List<ConsumerPlan> consumers,
        List<MemberPlan> members, List<AdminPlan> admins, List<ClusterPlan> operators,
        TransactionPlan transactions) {

    /** No topics and no clients. */
    public static final WorkloadPlan NONE = new WorkloadPlan(List.of(), List.of(), List.of(), List.of(), List.of());

    /** Creates a plan without operators and transactions. */
    public WorkloadPlan(List<TopicPlan> topics, List<ProducerPlan> producers, List<ConsumerPlan> consumers,
            List<MemberPlan> members, List<AdminPlan> admins) {
        this(topics, producers, consumers, members, admins, List.of(), TransactionPlan.NONE);
    }

    /** Adds transactional clients and their topics. */
    public WorkloadPlan withTransactions(TransactionPlan plan) {
        List<TopicPlan> allTopics = new ArrayList<>(topics);
        allTopics.addAll(plan.topics());
        List<ConsumerPlan> allConsumers = new ArrayList<>(consumers);
        allConsumers.addAll(plan.consumers());
        return new WorkloadPlan(allTopics, producers, allConsumers, members, admins, operators, plan);
    }

    /** Adds an operator of the cluster. */
    public WorkloadPlan operatedBy(ClusterPlan operator) {
        return withOperators(List.of(operator));
    }

    /** This plan with other operators. */
    public WorkloadPlan withOperators(List<ClusterPlan> others) {
        return new WorkloadPlan(topics, producers, consumers, members, admins, others, transactions);
    }

    /** Replaces acks=1 by acks=all, because with several replicas, acks=1 does not guarantee durability. */
    public WorkloadPlan forReplicas() {
        List<ProducerPlan> safe = new ArrayList<>();
        for (ProducerPlan producer : producers) {
            ProducerSettings settings = producer.settings();
            safe.add(settings.acks() != 1 ? producer : new ProducerPlan(producer.client(),
                    new ProducerSettings((short) -1, settings.idempotent(), settings.maxInFlight(),
                            settings.timeoutMs(), settings.retryBackoffNanos(), settings.deliveryTimeoutNanos()),
                    producer.topics(), producer.compressions(), producer.sizes(), producer.meanPauseNanos(),
                    producer.maxPending()));
        }
        return new WorkloadPlan(topics, safe, consumers, members, admins, operators, transactions);
    }

    /** Places consumers in racks. Some of them do not send their rack. */
    public WorkloadPlan inRacks(RandomSource random, int racks) {
        List<ConsumerPlan> placedConsumers = new ArrayList<>();
        for (ConsumerPlan each : consumers) {
            placedConsumers.add(new ConsumerPlan(each.client(), placed(each.settings(), random, racks), each.topics(),
                    each.partitionPermille(), each.fromEarliest(), each.meanSeekNanos()));
        }
        List<MemberPlan> placedMembers = new ArrayList<>();
        for (MemberPlan each : members) {
            placedMembers.add(new MemberPlan(each.client(), placed(each.settings(), random, racks), each.group(),
                    each.topics(), each.meanLifeNanos(), each.meanCommitNanos()));
        }
        return new WorkloadPlan(topics, producers, placedConsumers, placedMembers, admins, operators,
                transactions);
    }

    private static FetcherSettings placed(FetcherSettings settings, RandomSource random, int racks) {
        int drawn = random.nextInt(racks + 1);
        return drawn == racks ? settings : settings.in("rack-" + drawn);
    }

    /** Copies the lists. */
    public WorkloadPlan {
        topics = List.copyOf(topics);
        producers = List.copyOf(producers);
        consumers = List.copyOf(consumers);
        members = List.copyOf(members);
        admins = List.copyOf(admins);
        operators = List.copyOf(operators);
    }

    /** The ids of all clients. */
    public List<String> clientIds() {
        Stream<ClientSettings> others = Stream.concat(admins.stream().map(AdminPlan::client),
                operators.stream().map(ClusterPlan::client));
        return Stream.concat(killableClientIds().stream(), others.map(ClientSettings::clientId)).toList();
    }

    /** The ids of the clients that may be killed: all but administrators and operators. */
    public List<String> killableClientIds() {
        return Stream.of(producers.stream().map(ProducerPlan::client),
                consumers.stream().map(ConsumerPlan::client),
                members.stream().map(MemberPlan::client),
                transactions.writers().stream().map(TransactionPlan.Writer::client),
                transactions.pipelines().stream().map(TransactionPlan.Pipeline::client),
                transactions.lists().stream().map(TransactionPlan.ListClient::client))
                .flatMap(Function.identity()).map(ClientSettings::clientId).toList();
    }

    /** This plan without a client. Its topics stay. */
    public WorkloadPlan withoutClient(String id) {
        TransactionPlan rest = new TransactionPlan(transactions.topics(),
                without(id, transactions.writers(), TransactionPlan.Writer::client),
                without(id, transactions.pipelines(), TransactionPlan.Pipeline::client),
                without(id, transactions.lists(), TransactionPlan.ListClient::client),
                without(id, transactions.consumers(), ConsumerPlan::client));
        return new WorkloadPlan(topics, without(id, producers, ProducerPlan::client),
                without(id, consumers, ConsumerPlan::client), without(id, members, MemberPlan::client),
                without(id, admins, AdminPlan::client), without(id, operators, ClusterPlan::client), rest);
    }

    /** Whether the plan creates this topic. */
    public boolean hasTopic(String name) {
        return topics.stream().anyMatch(topic -> topic.name().equals(name));
    }

    /** The topics that the plans of clients name. */
    public Set<String> namedTopics() {
        Set<String> names = new TreeSet<>();
        producers.forEach(producer -> names.addAll(producer.topics()));
        consumers.forEach(consumer -> names.addAll(consumer.topics()));
        members.forEach(member -> names.addAll(member.topics()));
        transactions.writers().forEach(writer -> names.add(writer.topic()));
        transactions.pipelines().forEach(pipeline -> names.addAll(List.of(pipeline.input(), pipeline.output())));
        transactions.lists().forEach(list -> names.add(list.topic()));
        return names;
    }

    /** This plan without a topic that no client names. */
    public WorkloadPlan withoutTopic(String name) {
        return withTopics(all -> all.stream().filter(topic -> !topic.name().equals(name)).toList());
    }

    /** This plan with topics that begin with one partition. */
    public WorkloadPlan withOnePartitionInEachTopic() {
        return withTopics(all -> all.stream()
                .map(topic -> new TopicPlan(topic.name(), 1, topic.configs(), topic.kind(), topic.replicas()))
                .toList());
    }

    private WorkloadPlan withTopics(UnaryOperator<List<TopicPlan>> change) {
        return new WorkloadPlan(change.apply(topics), producers, consumers, members, admins, operators,
                new TransactionPlan(change.apply(transactions.topics()), transactions.writers(),
                        transactions.pipelines(), transactions.lists(), transactions.consumers()));
    }

    private static <P> List<P> without(String id, List<P> plans, Function<P, ClientSettings> client) {
        return plans.stream().filter(plan -> !client.apply(plan).clientId().equals(id)).toList();
    }

    /** The names of the topics and clients. The settings of all clients would fill pages. */
    @Override
    public String toString() {
        return "topics " + topics.stream().map(TopicPlan::name).toList() + ", clients " + clientIds();
    }
}
