package dev.seedlog.sim.workload.history;

import static java.util.Objects.requireNonNull;

import dev.seedlog.histories.Extras;
import dev.seedlog.histories.F;
import dev.seedlog.histories.Mop;
import dev.seedlog.histories.Op;
import dev.seedlog.histories.OpType;
import dev.seedlog.histories.OpValue;
import dev.seedlog.histories.ShareValue;
import dev.seedlog.sim.workload.acl.GuestOperation;
import java.util.EnumMap;
import java.util.Map;
import java.util.TreeMap;

/** Counts client operations as they are recorded in the operation history. */
public final class WorkCounts {

    private long acked;
    private long polled;
    private long operations;
    private long retries;
    private long movedStarts;
    private long aborted;
    private long fenced;
    private long transactions;
    private long listTransactions;
    private long passwords;
    private long authentications;
    private long authenticationFailures;
    private long deliveries;
    private long redeliveries;
    private final Map<ShareValue.AckType, Long> acknowledgements = new EnumMap<>(ShareValue.AckType.class);
    private final Map<String, Long> done = new TreeMap<>();
    private final Map<GuestOperation, Long> allowed = new EnumMap<>(GuestOperation.class);
    private final Map<GuestOperation, Long> denied = new EnumMap<>(GuestOperation.class);
    private final Map<MemberActivity, Long> ofMembers = new EnumMap<>(MemberActivity.class);
    private final Map<Integer, Long> knownEnds = new TreeMap<>();

    void count(Op op) {
        if (op.isNemesis() || op.type() == OpType.INVOKE) {
            return;
        }
        operations++;
        retries += Math.max(0, op.extras().number(Extras.ATTEMPTS, 1) - 1);
        aborted += op.extras().flag(Extras.ABORTED) ? 1 : 0;
        if (op.type() == OpType.OK && isOfLists(op)) {
            // Its records are counted with another operation.
            listTransactions++;
        } else if (op.type() == OpType.OK) {
            done.merge(op.f().name(), 1L, Long::sum);
            transactions += op.extras().get(Extras.COMMIT_FROM) != null ? 1 : 0;
            if (op.value() instanceof OpValue.Mops mops) {
                mops.steps().forEach(this::count);
            } else if (op.value() instanceof OpValue.Bounds bounds && op.f().equals(F.LIST_OFFSETS)) {
                movedStarts += bounds.start() > 0 ? 1 : 0;
            } else if (op.value() instanceof ShareValue.Deliveries fetched) {
                deliveries += fetched.records().size();
                redeliveries += fetched.records().stream().filter(record -> record.count() > 1).count();
            } else if (op.value() instanceof ShareValue.Acks sent) {
                sent.acks().forEach(ack -> acknowledgements.merge(ack.type(), 1L, Long::sum));
            }
        }
    }

    private static boolean isOfLists(Op op) {
        return op.value() instanceof OpValue.Mops mops
                && mops.steps().stream().anyMatch(Mop.ReadList.class::isInstance);
    }

    private void count(Mop step) {
        if (step instanceof Mop.Send send) {
            acked++;
            knows(send.key(), send.offset());
        } else if (step instanceof Mop.Poll poll) {
            requireNonNull(poll.response()).forEach(shown -> {
                polled += shown.size();
                if (shown.size() > 0) {
                    knows(shown.key(), shown.offsets()[shown.size() - 1]);
                }
            });
        }
    }

    private void knows(int key, long offset) {
        knownEnds.merge(key, offset + 1, Math::max);
    }

    /** The largest known end offset of a partition, from acknowledged writes and from reads. */
    public long knownEnd(int key) {
        return knownEnds.getOrDefault(key, 0L);
    }

    /** Counts a fenced transactional producer. */
    void fenced() {
        fenced++;
    }

    /** Counts an event of a group member. */
    public void count(MemberActivity activity) {
        ofMembers.merge(activity, 1L, Long::sum);
    }

    /** The number of events of group members. */
    public long times(MemberActivity activity) {
        return ofMembers.getOrDefault(activity, 0L);
    }

    /** Counts an operation of the guest whose permission was known. */
    public void guestTried(GuestOperation operation, boolean isAllowed) {
        (isAllowed ? allowed : denied).merge(operation, 1L, Long::sum);
    }

    /** The number of operations of the guest with permission. */
    public long allowed(GuestOperation operation) {
        return allowed.getOrDefault(operation, 0L);
    }

    /** The number of operations of the guest without permission. */
    public long denied(GuestOperation operation) {
        return denied.getOrDefault(operation, 0L);
    }

    /** Counts an acknowledged change of a password. */
    public void passwordChanged() {
        passwords++;
    }

    /** Counts an authentication attempt whose password was known to be right or wrong. */
    public void authenticated(boolean accepted) {
        authentications += accepted ? 1 : 0;
        authenticationFailures += accepted ? 0 : 1;
    }

    /** The number of changes of a password. */
    public long passwords() {
        return passwords;
    }

    /** The number of successful authentication attempts. */
    public long authentications() {
        return authentications;
    }

    /** The number of authentication attempts with a wrong password. */
    public long authenticationFailures() {
        return authenticationFailures;
    }

    /** The number of aborted transactions. */
    public long aborted() {
        return aborted;
    }

    /** The number of times that a transactional producer was fenced, by another one or after a timeout. */
    public long timesFenced() {
        return fenced;
    }

    /** The number of committed transactions that sent records. */
    public long transactions() {
        return transactions;
    }

    /** The number of committed transactions on lists. */
    public long listTransactions() {
        return listTransactions;
    }

    /** The number of acknowledged records. */
    public long acked() {
        return acked;
    }

    /** The number of records that consumers have read. */
    public long polled() {
        return polled;
    }

    /** The number of records that members of share groups have acquired. */
    public long deliveries() {
        return deliveries;
    }

    /** The number of those deliveries that were not the first of their record. */
    public long redeliveries() {
        return redeliveries;
    }

    /** The number of records with a successful acknowledgement of this type. */
    public long acknowledged(ShareValue.AckType type) {
        return acknowledgements.getOrDefault(type, 0L);
    }

    /** The number of completed operations, including failed ones. */
    public long operations() {
        return operations;
    }

    /** The number of retries of batches. */
    public long retries() {
        return retries;
    }

    /** The number of ListOffsets responses with a log start offset above 0. */
    public long movedStarts() {
        return movedStarts;
    }

    /** The number of successful operations of a function. */
    public long done(F f) {
        return done.getOrDefault(f.name(), 0L);
    }
}
