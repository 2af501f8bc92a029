package dev.seedlog.sim.model;

import dev.seedlog.env.event.Event;
import dev.seedlog.env.event.LogEvent;
import dev.seedlog.env.event.LogExtent;
import dev.seedlog.env.event.RecoveryEvent;
import dev.seedlog.env.event.RepairEvent;
import dev.seedlog.env.event.ReplicaEvent;
import dev.seedlog.env.event.TierEvent;
import dev.seedlog.metadata.LeaderRecoveryState;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.sim.model.TraceStep.Action;
import dev.seedlog.wire.metadata.PartitionChangeRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Translates the events of one partition into {@link TraceStep}s. This class does not decide whether a step is allowed;
 * that is TLC's job. The trace ends early if something happens that the specification does not describe.
 */
final class PartitionTrace {

    private final String name;
    private final Settings initialSettings;
    private final PartitionImage initial;
    private final LongSupplier nowNanos;
    private final List<TraceStep> steps = new ArrayList<>();
    /** Every broker that has ever had a replica. */
    private final Map<Integer, Member> members = new TreeMap<>();
    private Settings settings;
    private PartitionImage current;
    /** The state before the latest change, while that change may turn out to belong to a registration. */
    private PartitionImage beforeOpenChange;
    private TraceStep openChange;
    /** Why the trace has ended; empty if the topic was deleted, and null while it continues. */
    private String endReason;
    private int elrChanges;
    /** The highest local log start offset of any replica. The specification's logs always start at 0. */
    private long logStartOffset;

    /** The value of the specification's variable {@code settings}. */
    record Settings(int minIsr, boolean hasElr, boolean bumpsEpochOnShrink) {
        String toTla() {
            return "[minIsr |-> %s, hasElr |-> %B, bumpsEpochOnShrink |-> %B]".formatted(minIsr, hasElr,
                    bumpsEpochOnShrink);
        }
    }

    private enum Role {
        NONE, LEADER,
        /**
         * A follower that has not appended anything in its epoch, so only empty fetches may have reached the leader.
         */
        NEW_FOLLOWER, FOLLOWER
    }

    private static final class Member {
        private final int id;
        private Role role = Role.NONE;
        private int epoch;
        private long endOffset;
        private long highWatermark;
        /** The latest crash, for as long as the broker may still report that it has lost the log. */
        private TraceStep openCrash;
        private boolean hasShorterLog;
        private boolean wasRemoved;
        /** Whether a media fault has changed a segment. Recovery may mistake that for a torn write. */
        private boolean hasCorruptSegment;
        /** Set from the end of a new follower's process until the next registration. Its fetch may still arrive. */
        private boolean mayHaveDelayedFetch;
        /** Whether the log has ever become shorter, so that a backup need not be a prefix of the current log. */
        private boolean hasDiscardedRecords;
        /** Commits in an unfinished event loop iteration. Nobody learns of them if the process dies first. */
        private final List<TraceStep> unsentCommits = new ArrayList<>();

        Member(int id) {
            this.id = id;
        }

        void setEndOffset(long offset) {
            hasDiscardedRecords |= offset < endOffset;
            endOffset = offset;
        }
    }

    PartitionTrace(String name, Settings settings, PartitionImage initial, LongSupplier nowNanos) {
        this.name = name;
        this.initialSettings = settings;
        this.settings = settings;
        this.initial = initial;
        this.current = initial;
        this.nowNanos = nowNanos;
        initial.replicas().forEach(this::member);
    }

    void onSettings(Settings next) {
        if (next.equals(settings)) {
            return;
        }
        if (next.minIsr != settings.minIsr || !current.elr().isEmpty() || current.isr().isEmpty()) {
            end("a change of min.insync.replicas, or a feature change while the ELR is in use");
        }
        settings = next;
        add(new TraceStep(Action.UPDATE_FEATURES, nowNanos.getAsLong(), -1, 0, 0, next.toTla()));
    }

    boolean involves(int broker) {
        return endReason == null && members.containsKey(broker);
    }

    /** Ends the trace, because the specification does not describe {@code reason}. */
    void end(String reason) {
        endReason = endReason == null ? reason : endReason;
    }

    /** The result; empty if the partition never had more than one replica. */
    Optional<RecordedTrace> finish() {
        for (Member member : members.values()) {
            // The trace has ended before this broker could report its loss.
            if (member.openCrash != null) {
                markAsDataLoss(member);
            }
        }
        return members.size() < 2 ? Optional.empty() : Optional.of(new RecordedTrace(name, initialSettings.toTla(),
                TraceStep.stateOf(initial), Set.copyOf(members.keySet()), RecordedTrace.sample(steps), elrChanges,
                endReason == null ? "" : endReason));
    }

    void onChange(PartitionChangeRecord record, boolean allowsUncleanElections) {
        PartitionImage before = current;
        current = before.changedBy(record);
        current.replicas().forEach(this::member);
        members.values().forEach(member -> member.wasRemoved |= !current.replicas().containsInt(member.id));
        elrChanges += endReason != null || current.elr().equals(before.elr()) ? 0 : 1;
        closeChange();
        Member reporter = members.values().stream()
                .filter(member -> current.isIncomplete(member.id) && !before.isIncomplete(member.id)
                        && (before.leader() == member.id
                                || before.isInSyncOrEligible(member.id) && !current.isInSyncOrEligible(member.id)))
                .findFirst().orElse(null);
        // Without the ELR, the specification cannot tell that the last ISR member is no longer a candidate.
        if ((allowsUncleanElections || !before.isr().isEmpty() && before.needsUncleanRecovery()) && current.hasLeader()
                && current.recovery() == LeaderRecoveryState.RECOVERING
                && !before.isr().containsInt(current.leader())) {
            add(withState(Action.UNCLEAN_ELECTION, -1));
        } else if (reporter != null) {
            reportLoss(reporter);
        } else {
            beforeOpenChange = before;
            openChange = withState(Action.CHANGE, -1);
            add(openChange);
        }
        members.values().stream().filter(member -> member.openCrash != null && member.hasShorterLog
                && (current.isIncomplete(member.id) || !current.isInSyncOrEligible(member.id)))
                .forEach(this::reportLoss);
    }

    private void reportLoss(Member member) {
        if (member.openCrash != null) {
            markAsDataLoss(member);
            add(withState(Action.REPORT_LOSS, member.id));
        } else if (member.role == Role.NONE) {
            // The registration of a restored log directory, or a second report after an election as last known leader.
            add(step(Action.LOSE_DATA, member, member.endOffset));
            add(withState(Action.REGISTER_WITH_LOSS, member.id));
        } else {
            end("data loss that a running replica reports");
        }
    }

    private void markAsDataLoss(Member member) {
        TraceStep crash = member.openCrash;
        member.openCrash = null;
        steps.set(steps.lastIndexOf(crash),
                new TraceStep(Action.LOSE_DATA, crash.nanos(), member.id, crash.epoch(), crash.offset(), ""));
    }

    /** Called for other kinds of metadata record, which separate the earlier changes from the next registration. */
    void closeChange() {
        openChange = null;
    }

    /** The specification models a restore from backup as the loss of a suffix of the log. */
    void onRestored(int broker) {
        if (member(broker).hasDiscardedRecords) {
            end("a restored backup that may contain discarded records");
        }
    }

    void onSegmentCorrupted(int broker) {
        member(broker).hasCorruptSegment = true;
    }

    void onProcessEnded(int broker) {
        Member member = member(broker);
        member.mayHaveDelayedFetch |= member.role == Role.NEW_FOLLOWER;
        steps.removeAll(member.unsentCommits);
        setRole(member, Role.NONE, member.epoch);
    }

    /**
     * Records a crash and the following registration. The partition change that a registration causes precedes it in
     * the metadata log.
     *
     * @param diskEndOffset where the log on the broker's disk ends
     */
    void onRegistered(int broker, long diskEndOffset) {
        Member member = member(broker);
        member.mayHaveDelayedFetch = false;
        if (member.role != Role.NONE) {
            end("a delayed registration of an earlier process");
        }
        long endOffset = current.replicas().containsInt(broker) ? diskEndOffset : member.endOffset;
        if (endOffset > member.endOffset) {
            endBeforeRegistration("a crash that undoes a truncation or completes a failed write");
            return;
        }
        if (endOffset < member.endOffset && member.hasCorruptSegment) {
            endBeforeRegistration("a corrupt log");
            return;
        }
        boolean isCandidate = current.isInSyncOrEligible(broker);
        boolean causedChange = openChange != null && couldRegistrationCause(member, beforeOpenChange);
        boolean reportsLoss = !isCandidate || !settings.hasElr && current.isr().size() == 1;
        if (endReason != null) {
            return;
        }
        TraceStep crash = step(reportsLoss ? Action.LOSE_DATA : Action.CRASH, member, endOffset);
        int index = causedChange ? steps.lastIndexOf(openChange) : steps.size();
        steps.subList(index, steps.size())
                .removeIf(step -> step == openChange || step.action() == Action.REPORT_LOSS && step.broker() == broker);
        steps.addAll(index,
                List.of(crash, withState(reportsLoss ? Action.REGISTER_WITH_LOSS : Action.REGISTER, broker)));
        if (member.openCrash == null || !member.hasShorterLog) {
            member.openCrash = reportsLoss ? null : crash;
            member.hasShorterLog = endOffset < member.endOffset;
        }
        member.setEndOffset(endOffset);
        if (!current.replicas().containsInt(broker)) {
            deleteLog(member);
        }
    }

    /** Also drops the latest change, because only the registration may be able to explain that change. */
    private void endBeforeRegistration(String reason) {
        if (endReason == null && openChange != null) {
            steps.subList(steps.lastIndexOf(openChange), steps.size()).clear();
        }
        end(reason);
    }

    /**
     * Whether the member's registration could have caused the latest change. A registration never changes the
     * assignment, and changes only the leader if no data was lost. TLC validates any other change as a separate step.
     */
    private boolean couldRegistrationCause(Member member, PartitionImage before) {
        if (!before.replicas().equals(current.replicas())
                || !before.assignment().adding().equals(current.assignment().adding())
                || !before.assignment().removing().equals(current.assignment().removing())) {
            return false;
        }
        if (current.isInSyncOrEligible(member.id)) {
            return before.leader() == member.id && current.leader() != member.id
                    && member.epoch < current.leaderEpoch() && before.isr().equals(current.isr());
        }
        return before.isInSyncOrEligible(member.id)
                && (!before.hasLeader() || before.leader() == member.id || before.isr().containsAll(current.isr()));
    }

    /**
     * A follower only reports records once they are written or, with {@code seedlog.fsync.acks}, flushed. Records that
     * it lost without a report therefore count as never fetched, and TLC rejects any commit that relied on them.
     */
    private void confirmCleanCrash(Member member) {
        if (member.openCrash == null) {
            return;
        }
        int broker = member.id;
        long endOffset = member.openCrash.offset();
        int crashIndex = steps.lastIndexOf(member.openCrash);
        member.openCrash = null;
        for (int i = crashIndex - 1; i >= 0; i--) {
            TraceStep step = steps.get(i);
            if (step.broker() == broker && step.action() == Action.FETCH && step.offset() > endOffset) {
                steps.set(i, step.withOffset(endOffset));
            } else if (step.broker() == broker && step.action() != Action.POLL && step.action() != Action.LEAD) {
                return;
            }
        }
    }

    void onEvent(int broker, Event event) {
        Member member = member(broker);
        if (event instanceof ReplicaEvent.BecameLeader leader) {
            if (!member.wasRemoved && leader.log().endOffset() < member.endOffset) {
                // Nothing excuses a leader whose log has silently become shorter, so let TLC reject the next step.
                member.setEndOffset(leader.log().endOffset());
                add(step(Action.LOSE_DATA, member, member.endOffset));
            }
            open(member, leader.log());
            lead(member, leader.epoch());
        } else if (event instanceof ReplicaEvent.StayedLeader leader) {
            lead(member, leader.epoch());
        } else if (event instanceof ReplicaEvent.BecameFollower follower) {
            open(member, follower.log());
            setRole(member, Role.NEW_FOLLOWER, follower.epoch());
        } else if (event instanceof ReplicaEvent.ProposedIsr proposal) {
            pollFollowers(member);
            add(new TraceStep(Action.PROPOSE, nowNanos.getAsLong(), broker, member.epoch, 0,
                    "[from |-> " + TraceStep.set(proposal.from()) + ", to |-> " + TraceStep.set(proposal.wanted())
                            + "]"));
        } else if (event instanceof ReplicaEvent.ProposedSameIsr) {
            add(step(Action.CONFIRM, member, 0));
        } else if (event instanceof LogEvent.Removal removal && !(event instanceof LogEvent.Compacted)) {
            logStartOffset = Math.max(logStartOffset, removal.lastOffset() + 1);
        } else if (event instanceof TierEvent.ContinuedAfterUploads) {
            // The records come from the object store, not from a fetch in the epoch that the replica last followed.
            end("a new leader that continues from the end of the remote log");
        } else if (member.endOffset > 0 && (event instanceof LogEvent.SkippedAhead
                || event instanceof LogEvent.Truncated truncated && truncated.toOffset() == truncated.fromOffset())) {
            // The follower has discarded its whole log, so the trace cannot show whether that log had diverged.
            end("a follower that restarts its log at the leader's local start offset");
        } else if (event instanceof RepairEvent.FoundCorruption || event instanceof RecoveryEvent.FoundStartMissing) {
            end("a corrupt log");
        } else if (event instanceof LogEvent.QuarantinedLog && current.replicas().containsInt(broker)) {
            end("a log that is quarantined, for example after losing its topic id");
        } else if (event instanceof ReplicaEvent.FoundOutdatedLog) {
            end("a log from an earlier assignment");
        }
    }

    private void open(Member member, LogExtent log) {
        setRole(member, Role.NONE, member.epoch);
        logStartOffset = Math.max(logStartOffset, log.startOffset());
        if (member.wasRemoved && log.endOffset() == 0 && member.endOffset > 0) {
            deleteLog(member);
        }
        if (log.endOffset() != member.endOffset) {
            end("a log that changed while its replica had no role");
            return;
        }
        confirmCleanCrash(member);
        member.highWatermark = log.highWatermark();
    }

    private void deleteLog(Member member) {
        member.setEndOffset(0);
        member.wasRemoved = false;
        add(step(Action.DELETE_LOG, member, 0));
    }

    private void lead(Member member, int epoch) {
        setRole(member, Role.LEADER, epoch);
        add(step(Action.LEAD, member, 0));
    }

    private void setRole(Member member, Role role, int epoch) {
        poll(member);
        member.role = role;
        member.epoch = epoch;
    }

    /** {@code afterTurn} runs an action once the broker's current event loop iteration has finished. */
    void onOffsets(int broker, long endOffset, long highWatermark, Consumer<Runnable> afterTurn) {
        Member member = member(broker);
        if (member.role == Role.NONE) {
            return;
        }
        if (endOffset < member.endOffset && logStartOffset > 0 && endOffset <= logStartOffset) {
            end("a truncation into records that retention has deleted");
        } else if (endOffset < member.endOffset) {
            add(step(Action.TRUNCATE, member, endOffset));
        } else if (endOffset > member.endOffset && member.role == Role.LEADER) {
            add(step(Action.APPEND, member, endOffset));
        } else if (endOffset > member.endOffset) {
            add(step(Action.FETCH, member, endOffset));
            member.role = Role.FOLLOWER;
            member.wasRemoved &= member.epoch < current.leaderEpoch();
        }
        if (member.role == Role.LEADER && highWatermark > member.highWatermark) {
            pollFollowers(member);
            TraceStep commit = step(Action.COMMIT, member, highWatermark);
            add(commit);
            member.unsentCommits.add(commit);
            afterTurn.accept(member.unsentCommits::clear);
        }
        member.setEndOffset(endOffset);
        member.highWatermark = highWatermark;
    }

    private void pollFollowers(Member leader) {
        members.values().stream().filter(member -> member.epoch == leader.epoch).forEach(this::poll);
    }

    private void poll(Member member) {
        if (member.role == Role.NEW_FOLLOWER || member.mayHaveDelayedFetch) {
            add(step(Action.POLL, member, 0));
        }
    }

    private Member member(int broker) {
        return members.computeIfAbsent(broker, Member::new);
    }

    private TraceStep step(Action action, Member member, long offset) {
        return new TraceStep(action, nowNanos.getAsLong(), member.id, member.epoch, offset, "");
    }

    private TraceStep withState(Action action, int broker) {
        return new TraceStep(action, nowNanos.getAsLong(), broker, 0, 0, TraceStep.stateOf(current));
    }

    private void add(TraceStep step) {
        if (endReason == null) {
            steps.add(step);
        }
    }
}
