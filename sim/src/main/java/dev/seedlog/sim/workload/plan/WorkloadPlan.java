package dev.seedlog.sim.workload.plan;

import dev.seedlog.client.fetch.FetcherSettings;
import dev.seedlog.env.RandomSource;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The topics and the clients of a run.
 *
 * @param topics the topics to create
 * @param clients the clients, sorted by their {@link ClientKind}
 */
public record WorkloadPlan(List<TopicPlan> topics, List<ClientPlan> clients) {

    /** No topics and no clients. */
    public static final WorkloadPlan NONE = new WorkloadPlan(List.of(), List.of());

    /** Copies the lists, and sorts the clients. */
    public WorkloadPlan {
        topics = List.copyOf(topics);
        clients = clients.stream().sorted(Comparator.comparing(ClientKind::of)).toList();
    }

    /** The clients of one type. */
    public <C extends ClientPlan> List<C> clients(Class<C> type) {
        return clients.stream().filter(type::isInstance).map(type::cast).toList();
    }

    /** Whether it has a client of this type. */
    public boolean has(Class<? extends ClientPlan> type) {
        return clients.stream().anyMatch(type::isInstance);
    }

    /** Whether some of its clients are members of groups. */
    public boolean hasGroups() {
        return has(MemberPlan.class) || has(TransactionPlan.Pipeline.class) || has(WorkerPlan.class);
    }

    /** The topics and the clients of both plans. */
    public WorkloadPlan plus(WorkloadPlan other) {
        return new WorkloadPlan(Stream.concat(topics.stream(), other.topics.stream()).toList(),
                Stream.concat(clients.stream(), other.clients.stream()).toList());
    }

    /** This plan with only some of its clients. All topics stay. */
    public WorkloadPlan retainClients(Predicate<ClientPlan> stays) {
        return new WorkloadPlan(topics, clients.stream().filter(stays).toList());
    }

    /** This plan with other operators. */
    public WorkloadPlan withOperators(List<ClusterPlan> others) {
        return retainClients(client -> !(client instanceof ClusterPlan))
                .plus(new WorkloadPlan(List.of(), List.copyOf(others)));
    }

    /** Replaces acks=1 by acks=all, because with several replicas, acks=1 does not guarantee durability. */
    public WorkloadPlan forReplicas() {
        return withEach(client -> client instanceof ProducerPlan producer ? producer.forReplicas() : client);
    }

    /** Places consumers in racks. Some of them do not send their rack. */
    public WorkloadPlan inRacks(RandomSource random, int racks) {
        return withEach(client -> {
            if (client instanceof ConsumerPlan each) {
                return new ConsumerPlan(each.client(), placed(each.settings(), random, racks), each.topics(),
                        each.partitionPermille(), each.fromEarliest(), each.meanSeekNanos());
            }
            if (client instanceof MemberPlan each) {
                return new MemberPlan(each.client(), placed(each.settings(), random, racks), each.group(),
                        each.topics(), each.meanLifeNanos(), each.meanCommitNanos(), each.behavior());
            }
            return client;
        });
    }

    /** This plan with each client replaced. */
    public WorkloadPlan withEach(UnaryOperator<ClientPlan> change) {
        return new WorkloadPlan(topics, clients.stream().map(change).toList());
    }

    private static FetcherSettings placed(FetcherSettings settings, RandomSource random, int racks) {
        int generated = random.nextInt(racks + 1);
        return generated == racks ? settings : settings.in("rack-" + generated);
    }

    /** The ids of all clients. */
    public List<String> clientIds() {
        return clients.stream().map(ClientPlan::id).toList();
    }

    /** The ids of the clients that may be killed: all but administrators and operators. */
    public List<String> killableClientIds() {
        return retainClients(client -> !ClientKind.of(client).isAdministrator()).clientIds();
    }

    /** Whether the plan creates this topic. */
    public boolean hasTopic(String name) {
        return topics.stream().anyMatch(topic -> topic.name().equals(name));
    }

    /** The topics that the plans of clients name. */
    public Set<String> namedTopics() {
        Set<String> names = new TreeSet<>();
        clients.forEach(client -> names.addAll(client.topics()));
        return names;
    }

    /** This plan without a topic that no client names. */
    public WorkloadPlan withoutTopic(String name) {
        return new WorkloadPlan(topics.stream().filter(topic -> !topic.name().equals(name)).toList(), clients);
    }

    /** Returns a copy in which every topic starts with one partition. */
    public WorkloadPlan withOnePartitionInEachTopic() {
        return new WorkloadPlan(topics.stream()
                .map(topic -> new TopicPlan(topic.name(), 1, topic.configs(), topic.kind(), topic.replicas()))
                .toList(), clients);
    }

    /** The names of the topics and clients. The settings of all clients would fill pages. */
    @Override
    public String toString() {
        return "topics " + topics.stream().map(TopicPlan::name).toList() + ", clients " + clientIds();
    }
}
