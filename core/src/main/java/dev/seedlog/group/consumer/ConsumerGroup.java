package dev.seedlog.group.consumer;

import dev.seedlog.base.Uuid;
import dev.seedlog.group.GroupStore;
import dev.seedlog.group.Multiset;
import dev.seedlog.group.TopicTracker;
import dev.seedlog.group.classic.EmbeddedProtocol;
import dev.seedlog.group.classic.Protocol;
import dev.seedlog.group.modern.ModernGroup;
import dev.seedlog.group.modern.ModernMember;
import dev.seedlog.machine.RejectedException;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.wire.message.OffsetCommitRequest.OffsetCommitRequestTopic;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/** The state of a KIP-848 consumer group. During an upgrade or downgrade, some members may use the classic protocol. */
final class ConsumerGroup extends ModernGroup<Uuid, ConsumerMetadata> {

    static final String TYPE_NAME = "consumer";

    private GroupSubscriptions subscriptions = GroupSubscriptions.NONE;
    private Multiset<String> assignors = Multiset.empty();
    private Multiset<String> classicProtocols = Multiset.empty();
    private int classicMembers;

    // The fields below are in no record.
    private @Nullable TopicSummary summary;
    private TreePMap<String, RegexScan> scans = TreePMap.empty();
    private long scanBytes;

    /**
     * The cached metadata hash and partition count of the subscribed topics. Valid as long as {@code topics} and the
     * topic tracker's version are unchanged.
     *
     * @param hash the {@link TopicTracker#hash} of the topics
     */
    private record TopicSummary(Multiset<String> topics, long version, long hash, long partitions) {
    }

    ConsumerGroup(String id) {
        super(id);
    }

    /** An independent copy, in constant time. */
    ConsumerGroup(ConsumerGroup other) {
        super(other);
        subscriptions = other.subscriptions;
        assignors = other.assignors;
        classicProtocols = other.classicProtocols;
        classicMembers = other.classicMembers;
        summary = other.summary;
        scans = other.scans;
        scanBytes = other.scanBytes;
    }

    /**
     * The consumer group in a request.
     *
     * @throws RejectedException with GROUP_ID_NOT_FOUND if it does not exist or has another type
     */
    static ConsumerGroup require(GroupStore groups, String groupId) {
        return groups.require(groupId, ConsumerGroup.class, TYPE_NAME);
    }

    @Override
    public ConsumerRecords records() {
        return new ConsumerRecords(this);
    }

    GroupSubscriptions subscriptions() {
        return subscriptions;
    }

    @Override
    public ConsumerMetadata share(ConsumerMetadata metadata) {
        return metadata.with(subscriptions.shared(metadata.subscription()));
    }

    /** Sets the topics of a regular expression; null removes them. */
    void resolve(String regex, @Nullable List<String> topics) {
        subscriptions = subscriptions.resolve(regex, topics);
    }

    /** The running or last scan for a regular expression. */
    @Nullable RegexScan scan(String regex) {
        return scans.get(regex);
    }

    void setScan(String regex, @Nullable RegexScan scan) {
        RegexScan before = scans.get(regex);
        scanBytes += (scan == null ? 0 : scan.sizeBytes()) - (before == null ? 0 : before.sizeBytes());
        scans = scan == null ? scans.minus(regex) : scans.plus(regex, scan);
    }

    /** The hash of the subscribed topics. It takes constant time unless they or any topics have changed. */
    long currentMetadataHash(TopicTracker tracker) {
        Multiset<String> topics = subscriptions.topics();
        if (summary == null || summary.topics != topics || summary.version != tracker.version()) {
            long partitions = 0;
            for (String name : topics.values()) {
                TopicImage topic = tracker.topics().topic(name);
                partitions += topic == null ? 0 : topic.partitionCount();
            }
            summary = new TopicSummary(topics, tracker.version(), tracker.hash(topics.values()), partitions);
        }
        return summary.hash;
    }

    @Override
    protected long expectedPartitions() {
        return summary == null ? 0 : summary.partitions;
    }

    @Override
    protected Uuid assignmentKey(OffsetCommitRequestTopic topic) {
        return topic.topicId();
    }

    /** The number of members that prefer an assignor. */
    int votesFor(String assignor) {
        return assignors.count(assignor);
    }

    boolean hasOnlyClassicMembers() {
        return !isEmpty() && classicMembers == size();
    }

    /** The first of these protocols that all classic members support; null if there is none. */
    @Nullable String commonProtocol(List<Protocol> protocols) {
        return protocols.stream().map(Protocol::name).filter(name -> classicProtocols.count(name) == classicMembers)
                .findFirst().orElse(null);
    }

    @Override
    protected void memberChanged(@Nullable ModernMember<Uuid, ConsumerMetadata> before,
            @Nullable ModernMember<Uuid, ConsumerMetadata> after) {
        if (before == null || after == null || before.metadata() != after.metadata()) {
            // The addition comes first, so that an unchanged subscription keeps its entry.
            count(after, 1);
            count(before, -1);
        }
    }

    private void count(@Nullable ModernMember<Uuid, ConsumerMetadata> member, int sign) {
        if (member == null) {
            return;
        }
        ConsumerMetadata metadata = member.metadata();
        subscriptions = subscriptions.plus(metadata.subscription(), sign);
        assignors = assignors.plus(metadata.assignor(), sign);
        if (metadata.classic() != null) {
            classicMembers += sign;
            classicProtocols = classicProtocols.plusAll(Protocol.names(metadata.classic().protocols()), sign);
        }
    }

    @Override
    public String typeName() {
        return TYPE_NAME;
    }

    @Override
    public long sizeBytes() {
        return super.sizeBytes() + subscriptions.sizeBytes() + scanBytes;
    }

    @Override
    public String protocolType() {
        return EmbeddedProtocol.TYPE;
    }

    @Override
    public boolean hasKnownSubscriptions() {
        return subscriptions.areAllResolved();
    }

    @Override
    public Predicate<String> subscription() {
        boolean isKnown = hasKnownSubscriptions();
        return topic -> !isKnown || subscriptions.topics().count(topic) > 0;
    }
}
