package dev.seedlog.metadata;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Uuid;
import dev.seedlog.wire.IntList;
import dev.seedlog.wire.metadata.ConfigRecord;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/**
 * The replica balancer's persistent state in the cluster metadata: the goals that operators have set, and the
 * reassignments and throttles that the balancer manages. Reassignment plans are not stored; a new active controller
 * computes its own plan.
 *
 * <p>The entries are stored as dynamic configuration of the nonexistent broker -2, which clients cannot alter. Kafka
 * preserves these records without acting on them. To change the state, build a new image and append the records that
 * {@link #recordsTo} returns.
 *
 * @param entries the stored entries, with values in the {@link PrivateEntryFormat}
 */
public record BalancerImage(TreePMap<String, String> entries) {
    public static final ConfigResource RESOURCE = ConfigResource.broker(-2);

    private static final String REQUESTED = "requested";
    private static final String FORCED = "forced";

    private static final String BALANCE = "balance";
    private static final String BALANCED_BROKERS = "balanced.brokers";
    /** These three are followed by a broker id. */
    private static final String DECOMMISSION = "decommission.";
    private static final String KEEP_VOTER = "keep.voter.";
    private static final String MAINTENANCE = "maintenance.";
    /** Followed by a topic id. */
    private static final String REPLICATION_FACTOR = "replication.factor.";
    /** These two are followed by a topic id, a dot and a partition. */
    private static final String ASSIGNMENT = "assignment.";
    private static final String MOVE = "move.";
    /** Followed by the type of a resource, its name and a key, with slashes between them. */
    private static final String THROTTLE = "throttle.";

    /** A configuration key of a topic or broker. */
    public record Setting(ConfigResource resource, String key) implements Comparable<Setting> {
        /** The record that sets a value; null deletes it. */
        public MetadataRecord toRecord(@Nullable String value) {
            return MetadataRecord.of(ConfigRecord.builder().resourceType(resource.type()).resourceName(resource.name())
                    .name(key).value(value).build());
        }

        @Override
        public int compareTo(Setting that) {
            return resource.equals(that.resource) ? key.compareTo(that.key) : resource.compareTo(that.resource);
        }
    }

    public static BalancerImage of(MetadataImage image) {
        return new BalancerImage(image.configs().of(RESOURCE));
    }

    /** The records that transform this image into {@code next}. */
    public List<MetadataRecord> recordsTo(BalancerImage next) {
        Set<String> keys = new TreeSet<>(entries.keySet());
        keys.addAll(next.entries.keySet());
        return keys.stream().filter(key -> !Objects.equals(entries.get(key), next.entries.get(key)))
                .map(key -> new Setting(RESOURCE, key).toRecord(next.entries.get(key))).toList();
    }

    /** Whether there is anything to do or to clean up. Maintenance needs no work. */
    public boolean hasWork() {
        return entries.keySet().stream().anyMatch(key -> !key.startsWith(MAINTENANCE));
    }

    /** The entries without reassignments and throttles, whose effects are logged anyway. */
    public Map<String, String> goals() {
        Map<String, String> goals = new TreeMap<>(entries);
        goals.keySet().removeIf(key -> key.startsWith(MOVE) || key.startsWith(THROTTLE));
        goals.replaceAll((key, value) -> PrivateEntryFormat.bodyOf(value));
        return goals;
    }

    public boolean isBalanceRequested() {
        return entries.containsKey(BALANCE);
    }

    public BalancerImage withBalanceRequested(boolean isRequested) {
        return with(BALANCE, isRequested ? REQUESTED : null);
    }

    /** The brokers that have got their share in the last balance. Any other one starts an automatic balance. */
    public List<Integer> balancedBrokers() {
        return entries.containsKey(BALANCED_BROKERS) ? ids(bodyOf(BALANCED_BROKERS)) : List.of();
    }

    public BalancerImage withBalancedBrokers(List<Integer> brokers) {
        return with(BALANCED_BROKERS, brokers.isEmpty() ? null : text(brokers));
    }

    public boolean isInMaintenance(int brokerId) {
        return !entries.isEmpty() && entries.containsKey(MAINTENANCE + brokerId);
    }

    public Set<Integer> inMaintenance() {
        return under(MAINTENANCE, Integer::valueOf, value -> value).keySet();
    }

    public BalancerImage withMaintenance(int brokerId, boolean isInMaintenance) {
        return with(MAINTENANCE + brokerId, isInMaintenance ? REQUESTED : null);
    }

    /** Whether a broker is being removed, and so gets no new replicas. */
    public boolean isDecommissioning(int brokerId) {
        return !entries.isEmpty() && entries.containsKey(DECOMMISSION + brokerId);
    }

    /** Whether the operator accepts that partitions lose a rack with this broker. */
    public boolean isForced(int brokerId) {
        return isDecommissioning(brokerId) && FORCED.equals(bodyOf(DECOMMISSION + brokerId));
    }

    public Set<Integer> decommissioning() {
        return under(DECOMMISSION, Integer::valueOf, value -> value).keySet();
    }

    public BalancerImage withDecommission(int brokerId, boolean isForced) {
        return with(DECOMMISSION + brokerId, isForced ? FORCED : REQUESTED);
    }

    /** Whether the broker's node is to stay a voter after its decommission. */
    public boolean keepsVoter(int brokerId) {
        return entries.containsKey(KEEP_VOTER + brokerId);
    }

    public BalancerImage withKeptVoter(int brokerId) {
        return with(KEEP_VOTER + brokerId, REQUESTED);
    }

    public BalancerImage withoutDecommission(int brokerId) {
        return with(DECOMMISSION + brokerId, null).with(KEEP_VOTER + brokerId, null);
    }

    /** The replication factors that topics are to get, by topic id. */
    public Map<Uuid, Integer> replicationFactors() {
        return under(REPLICATION_FACTOR, Uuid::parse, Integer::valueOf);
    }

    /** @param factor null removes the goal */
    public BalancerImage withReplicationFactor(Uuid topicId, @Nullable Integer factor) {
        return with(REPLICATION_FACTOR + topicId, factor == null ? null : factor.toString());
    }

    /** The replicas that operators have chosen for partitions. */
    public Map<TopicPartitionId, IntList> assignments() {
        return under(ASSIGNMENT, BalancerImage::partition, BalancerImage::ids);
    }

    /** @param replicas null removes the goal */
    public BalancerImage withAssignment(TopicPartitionId id, @Nullable IntList replicas) {
        return with(ASSIGNMENT + text(id), replicas == null ? null : text(replicas));
    }

    public Map<TopicPartitionId, ReplicaChange> moves() {
        return under(MOVE, BalancerImage::partition, value -> {
            String[] parts = value.split(" ", -1);
            return new ReplicaChange(ReassignmentReason.fromId(Integer.parseInt(parts[0])), ids(parts[1]),
                    ids(parts[2]));
        });
    }

    /** @param move null if the balancer no longer owns a reassignment of the partition */
    public BalancerImage withMove(TopicPartitionId id, @Nullable ReplicaChange move) {
        return with(MOVE + text(id),
                move == null ? null : move.reason().id() + " " + text(move.from()) + " " + text(move.to()));
    }

    /** The rates that the balancer has set, and the replicas that it has added to the lists of topics. */
    public Map<Setting, String> throttles() {
        return under(THROTTLE, name -> {
            String[] parts = name.split("/", -1);
            return new Setting(new ConfigResource(Byte.parseByte(parts[0]), parts[1]), parts[2]);
        }, value -> value);
    }

    /** @param owned null if the balancer owns no part of the setting */
    public BalancerImage withThrottle(Setting setting, @Nullable String owned) {
        return with(THROTTLE + setting.resource().type() + "/" + setting.resource().name() + "/" + setting.key(),
                owned);
    }

    private BalancerImage with(String key, @Nullable String value) {
        return new BalancerImage(
                value == null ? entries.minus(key) : entries.plus(key, PrivateEntryFormat.encode(value)));
    }

    private String bodyOf(String key) {
        return PrivateEntryFormat.bodyOf(requireNonNull(entries.get(key)));
    }

    private <K extends Comparable<K>, V> Map<K, V> under(String prefix, Function<String, K> key,
            Function<String, V> value) {
        Map<K, V> found = new TreeMap<>();
        for (String name = entries.ceilingKey(prefix); name != null && name.startsWith(prefix); name =
                entries.higherKey(name)) {
            found.put(key.apply(name.substring(prefix.length())), value.apply(bodyOf(name)));
        }
        return found;
    }

    private static String text(TopicPartitionId id) {
        return id.topicId() + "." + id.partitionId();
    }

    private static TopicPartitionId partition(String text) {
        int dot = text.indexOf('.');
        return new TopicPartitionId(Uuid.parse(text.substring(0, dot)), Integer.parseInt(text.substring(dot + 1)));
    }

    private static String text(List<Integer> brokers) {
        return brokers.stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    private static IntList ids(String text) {
        return IntList.of(Arrays.stream(text.split(",", -1)).mapToInt(Integer::parseInt).toArray());
    }
}
