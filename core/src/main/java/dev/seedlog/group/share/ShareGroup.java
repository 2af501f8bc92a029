package dev.seedlog.group.share;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Uuid;
import dev.seedlog.group.GroupStore;
import dev.seedlog.group.Multiset;
import dev.seedlog.group.TopicTracker;
import dev.seedlog.group.modern.Assignment;
import dev.seedlog.group.modern.ModernGroup;
import dev.seedlog.group.modern.ModernMember;
import dev.seedlog.machine.RejectedException;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.wire.message.OffsetCommitRequest;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A share group: its members, and the partitions for which the share coordinator stores state. */
final class ShareGroup extends ModernGroup<Uuid, ShareMetadata> {

    static final String TYPE_NAME = "share";

    private Multiset<String> topics = Multiset.empty();
    private StatePartitions states = StatePartitions.NONE;
    // The fields below are in no record.
    private @Nullable TopicSummary summary;
    private @Nullable RunningChange running;
    private @Nullable Verification verification;

    /**
     * Cached information about the subscribed topics. Valid as long as {@code topics}, {@code states} and
     * {@code version} are unchanged.
     *
     * @param hash the {@link TopicTracker#hash} of the topics
     * @param assignable the subscribed partitions whose share state is initialized
     * @param missing the subscribed partitions that still need to be initialized
     */
    record TopicSummary(Multiset<String> topics, StatePartitions states, long version, long hash,
            Assignment<Uuid> assignable, Assignment<Uuid> missing) {
    }

    /**
     * The in-flight {@link StateChange}, and the deadline after which the group stops waiting for its result.
     *
     * @param stateTopicId the id of {@code __share_group_state} when the change began; null if the topic did not exist
     */
    record RunningChange(long id, long deadlineNanos, @Nullable Uuid stateTopicId) {
    }

    /**
     * The knowledge that the share coordinators have state for all initialized partitions.
     *
     * @param stateTopicId the id of the {@code __share_group_state} topic that has the state
     * @param sinceNanos the time of the latest initialization, or of this group coordinator's first verification
     * @param expiryNanos the time from which the state must be verified again
     */
    record Verification(Uuid stateTopicId, long sinceNanos, long expiryNanos) {
    }

    ShareGroup(String id) {
        super(id);
    }

    /** An independent copy, in constant time. */
    ShareGroup(ShareGroup other) {
        super(other);
        topics = other.topics;
        states = other.states;
        summary = other.summary;
        running = other.running;
        verification = other.verification;
    }

    /**
     * The share group in a request.
     *
     * @throws RejectedException with GROUP_ID_NOT_FOUND if it does not exist or has another type
     */
    static ShareGroup require(GroupStore groups, String groupId) {
        return groups.require(groupId, ShareGroup.class, TYPE_NAME);
    }

    @Override
    public ShareRecords records() {
        return new ShareRecords(this);
    }

    StatePartitions states() {
        return states;
    }

    void setStates(StatePartitions value) {
        states = value;
    }

    @Nullable RunningChange running() {
        return running;
    }

    void setRunning(@Nullable RunningChange value) {
        running = value;
    }

    @Nullable Verification verification() {
        return verification;
    }

    void setVerification(@Nullable Verification value) {
        verification = value;
    }

    /** Whether {@link #summary} is known, and so takes constant time. */
    boolean isSummarized(TopicTracker tracker) {
        return summary != null && summary.topics == topics && summary.states == states
                && summary.version == tracker.version();
    }

    TopicSummary summary(TopicTracker tracker) {
        if (!isSummarized(tracker)) {
            Assignment.Builder<Uuid> builder = Assignment.builder(0);
            for (String name : topics.values()) {
                TopicImage topic = tracker.topics().topic(name);
                for (int partition = 0; topic != null && partition < topic.partitionCount(); partition++) {
                    builder.add(topic.id(), partition);
                }
            }
            Assignment<Uuid> all = builder.build();
            summary = new TopicSummary(topics, states, tracker.version(), tracker.hash(topics.values()),
                    all.filter(states.initialized()::contains), all.minus(states.initialized()));
        }
        return requireNonNull(summary);
    }

    @Override
    protected long expectedPartitions() {
        return summary == null ? 0 : summary.assignable.size() + summary.missing.size();
    }

    @Override
    protected @Nullable Uuid assignmentKey(OffsetCommitRequest.OffsetCommitRequestTopic topic) {
        return null;
    }

    @Override
    protected void memberChanged(@Nullable ModernMember<Uuid, ShareMetadata> before,
            @Nullable ModernMember<Uuid, ShareMetadata> after) {
        List<String> added = after == null ? List.of() : after.metadata().topics();
        List<String> removed = before == null ? List.of() : before.metadata().topics();
        if (added != removed) {
            topics = topics.plusAll(added, 1).plusAll(removed, -1);
        }
    }

    @Override
    public String typeName() {
        return TYPE_NAME;
    }

    @Override
    public String stateName() {
        return isEmpty() ? "Empty" : "Stable";
    }

    @Override
    public long sizeBytes() {
        return super.sizeBytes() + states.sizeBytes();
    }

    @Override
    public String protocolType() {
        return TYPE_NAME;
    }

    @Override
    public boolean commitsOffsets() {
        return false;
    }

    @Override
    public boolean canBeDeleted() {
        return isEmpty() && states.isEmpty();
    }

    @Override
    public boolean hasKnownSubscriptions() {
        return true;
    }

    @Override
    public Predicate<String> subscription() {
        return topic -> topics.count(topic) > 0;
    }
}
