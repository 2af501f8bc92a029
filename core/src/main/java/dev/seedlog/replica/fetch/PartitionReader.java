package dev.seedlog.replica.fetch;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.InvariantViolation;
import dev.seedlog.env.DiskException;
import dev.seedlog.env.FetchProbes;
import dev.seedlog.log.LogRead;
import dev.seedlog.log.NotLoadedException;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.PrefetchLimit;
import dev.seedlog.log.RemoteLog;
import dev.seedlog.log.epoch.EpochEnd;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.file.LogDirectoryOffline;
import dev.seedlog.log.segment.AbortedTransaction;
import dev.seedlog.log.tier.TieredLog;
import dev.seedlog.metadata.security.AclOperation;
import dev.seedlog.metadata.security.AclsImage;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.replica.Replica;
import dev.seedlog.replica.follower.FollowerReadView;
import dev.seedlog.replica.leader.PartitionLeader;
import dev.seedlog.replica.lookup.PartitionLookup;
import dev.seedlog.replica.metrics.BrokerTopicMetrics;
import dev.seedlog.replica.metrics.TopicMeter;
import dev.seedlog.replica.served.FollowerFields;
import dev.seedlog.replica.served.ServedPartition;
import dev.seedlog.request.grant.Grant;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.FetchRequest;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Reads records from the partitions that this shard owns, regardless of which shard received the Fetch request. */
public final class PartitionReader {

    /** The maximum size of one read from the object store. Unlike local records, these records use heap memory. */
    private static final long MAX_REMOTE_BYTES = 8 * 1024 * 1024;
    /** The maximum size of one local read that is copied to the heap because responses hold too many open files. */
    private static final long MAX_COPIED_BYTES = 1024 * 1024;

    private final PartitionLookup lookup;
    private final ReplicaSelector selector;
    private final FetchProbes probes;
    private final BrokerTopicMetrics metrics;
    private final DelayedFetchMetrics delayed;
    private final Predicate<String> topicExists;
    private final ShardSessionState noSession = new ShardSessionState();

    /** A sender of this shard's partitions. */
    public PartitionReader(PartitionLookup lookup, ReplicaSelector selector, FetchProbes probes) {
        this.lookup = lookup;
        this.selector = selector;
        this.probes = probes;
        this.metrics = lookup.topicMetrics();
        this.delayed = new DelayedFetchMetrics(lookup.clock());
        this.topicExists = topic -> lookup.image().topics().topic(topic) != null;
    }

    /** Reports the fetches whose max_wait_ms expired. */
    public void report(MetricReport report) {
        delayed.report(report);
    }

    /** Counts a fetch whose max_wait_ms has expired. */
    void expired(FetchSender sender) {
        delayed.expired(sender);
    }

    /** Reads for a new fetch. Records a follower's offsets first. */
    ShardFetchResult readFirst(PartitionReads request) {
        ShardFetchResult result = locate(request);
        countRequests(result.partitions());
        if (request.sender().isFollower()) {
            recordFollowerOffsets(request.sender(), result.partitions());
        }
        read(request, result);
        return result;
    }

    private void countRequests(List<FetchedPartition> partitions) {
        for (FetchedPartition partition : partitions) {
            if (partition.served() != null) {
                metrics.mark(partition.served().log().partition().topic(), TopicMeter.TOTAL_FETCH_REQUESTS, 1);
            }
        }
    }

    /** Reads again for a waiting fetch. */
    ShardFetchResult readAgain(PartitionReads request) {
        ShardFetchResult result = locate(request);
        read(request, result);
        return result;
    }

    private ShardFetchResult locate(PartitionReads request) {
        ShardFetchResult result = new ShardFetchResult(request.partitions().size());
        for (SessionPartition partition : request.partitions()) {
            result.add(locate(request.sender(), partition));
        }
        result.partitions().sort(request.order()::compare);
        return result;
    }

    void afterNotifications(Runnable task) {
        lookup.afterNotifications(task);
    }

    /** The current ACLs. */
    AclsImage acls() {
        return lookup.grants().acls();
    }

    /**
     * The sender's current grant for a partition: READ on the topic, or CLUSTER_ACTION for a follower. The
     * session keeps it, so the authorizer is only asked again after a change.
     */
    private @Nullable Grant authorize(FetchSender sender, SessionPartition partition) {
        AclOperation operation = sender.isFollower() ? AclOperation.CLUSTER_ACTION : AclOperation.READ;
        Grant grant = partition.grant();
        if (grant != null && grant.isFor(sender.client(), operation)) {
            grant = lookup.grants().renew(grant);
        } else if (sender.isFollower()) {
            grant = lookup.grants().onCluster(sender.client(), operation);
        } else {
            FetchTarget target = partition.target();
            grant = lookup.authorize(sender.client(), operation, lookup.nameOf(target.topicId(), target.topic()));
        }
        partition.keep(grant);
        return grant;
    }

    /**
     * Rechecks authorization before another shard's result is sent, because ACLs may have changed while the fetch was
     * waiting.
     *
     * @return the result, or an error if the sender has lost its grant
     */
    FetchedPartition ifStillGranted(FetchSender sender, FetchedPartition found) {
        if (found.topic() == null || authorize(sender, found.requested()) != null) {
            return found;
        }
        found.release();
        FetchTarget target = found.target();
        return new FetchedPartition(found.requested(), lookup.errorWithoutGrant(target.topicId(), target.topic()));
    }

    /** Finds a partition and validates the requested offset and epochs. */
    private FetchedPartition locate(FetchSender sender, SessionPartition partition) {
        FetchTarget target = partition.target();
        FetchRequest.FetchPartition wanted = partition.wanted();
        PartitionLookup.Result result = lookup.find(authorize(sender, partition), target.topicId(), target.topic(),
                target.partition());
        Replica replica = result.replica();
        ErrorCode error = result.error();
        FollowerReadView follower = replica == null ? null : selector.readableFollower(replica, sender);
        if (error != ErrorCode.NONE && follower == null) {
            return new FetchedPartition(partition, error);
        }
        PartitionLeader leader = requireNonNull(replica).leader();
        ServedPartition served = leader == null ? follower : leader;
        error = PartitionLookup.checkEpoch(wanted.currentLeaderEpoch(), requireNonNull(served).leaderEpoch());
        if (error == ErrorCode.NONE && sender.isFollower()) {
            error = requireNonNull(leader).checkFollower(sender.brokerId(), sender.brokerEpoch(),
                    wanted.currentLeaderEpoch() >= 0);
        }
        FetchedPartition found = new FetchedPartition(partition, error);
        if (error == ErrorCode.NONE) {
            found.servedBy(served);
            found.setSenderInSync(sender.isFollower() && requireNonNull(leader).isInMaximalIsr(sender.brokerId()));
            if (wanted.lastFetchedEpoch() >= 0) {
                checkDivergence(sender, found, served.log(), wanted);
                if (sender.isFollower()
                        && requireNonNull(leader).knowsProcess(sender.brokerId(), sender.brokerEpoch())) {
                    checkLastEpoch(found, served.log(), wanted);
                }
                if (sender.isFollower() && found.isReadable()) {
                    checkDeletedRecords(found, served.log(), wanted, isElectable(sender, replica));
                }
            } else if (sender.brokerEpoch() >= 0 && !isElectable(sender, replica)) {
                checkEmptyLog(found, served, wanted);
            }
            // After a truncation, the leader must return the error itself. A follower would only redirect the consumer
            // back. A follower also cannot validate an epoch for which the leader still needs the manifest.
            if (leader != null && found.isReadable()
                    && TieredLog.of(leader.log()).isEpochEndKnown(wanted.lastFetchedEpoch())) {
                found.prefer(selector.select(leader, sender, wanted.fetchOffset()));
            }
        }
        return found;
    }

    /**
     * Whether a follower could be elected. The controller may have added it to the ISR before this broker's metadata
     * reflects the change.
     */
    private static boolean isElectable(FetchSender follower, Replica replica) {
        return replica.metadata().mayBeElected(follower.brokerId())
                || replica.requireLeader().isInMaximalIsr(follower.brokerId());
    }

    private static void checkDivergence(FetchSender sender, FetchedPartition found, PartitionLog log,
            FetchRequest.FetchPartition wanted) {
        if (log.leaderEpochs().earliest() == null && wanted.fetchOffset() == log.logEndOffset()) {
            // A follower without records may have no epochs, and has nothing to diverge from.
            return;
        }
        TieredLog tiers = TieredLog.of(log);
        if (tiers.isOnlyRemote(wanted.fetchOffset()) && (sender.isFollower() || !tiers.isStartKnown())) {
            // No check is needed: a follower will discard its entire log, and a consumer gets no records until the
            // manifest is loaded.
            return;
        }
        if (!sender.isFollower() && wanted.fetchOffset() >= log.logStartOffset()
                && !tiers.isEpochEndKnown(wanted.lastFetchedEpoch())) {
            // Only the manifest shows where the consumer diverged, and only the leader loads the manifest. A follower
            // accepts a position at its log start offset, which the leader validated before it redirected the consumer.
            if (found.served() instanceof PartitionLeader) {
                found.fail(ErrorCode.OFFSET_NOT_AVAILABLE);
            } else if (wanted.fetchOffset() > log.logStartOffset()) {
                found.fail(ErrorCode.NOT_LEADER_OR_FOLLOWER);
            }
            return;
        }
        EpochEnd end = sender.isFollower() ? log.endOffsetFor(wanted.lastFetchedEpoch())
                : tiers.endOffsetFor(wanted.lastFetchedEpoch());
        if (end.endOffset() < 0 || wanted.fetchOffset() < tiers.startOffset()) {
            found.fail(ErrorCode.OFFSET_OUT_OF_RANGE);
        } else if (end.epoch() < wanted.lastFetchedEpoch() || end.endOffset() < wanted.fetchOffset()) {
            found.diverge(end);
        }
    }

    /**
     * Makes a follower truncate if its last batch has a higher leader epoch than the same offset has on the leader. The
     * batch checksum does not cover the epoch, so after a crash this may be the only sign of corruption.
     */
    private static void checkLastEpoch(FetchedPartition found, PartitionLog log, FetchRequest.FetchPartition wanted) {
        int epoch = wanted.fetchOffset() > wanted.logStartOffset()
                ? log.lookup().certainEpochOf(wanted.fetchOffset() - 1) : -1;
        if (epoch >= 0 && epoch < wanted.lastFetchedEpoch()) {
            found.fail(ErrorCode.NONE);
            found.diverge(log.endOffsetFor(epoch));
        }
    }

    /**
     * Makes a follower truncate if its log ends at the leader's log start offset. The follower's older records may have
     * diverged, and the leader no longer has the epochs to check them. With tiered storage, the manifest has the
     * epochs, and the follower needs the manifest to restart its log.
     *
     * @param isElectable whether the follower is in the ISR or the ELR. Such a follower's records are committed. It
     *     keeps them if the object store does not know their epoch, because it could be elected with the truncated log
     */
    private static void checkDeletedRecords(FetchedPartition found, PartitionLog log,
            FetchRequest.FetchPartition wanted, boolean isElectable) {
        if (wanted.fetchOffset() == log.logStartOffset() && wanted.logStartOffset() < log.logStartOffset()
                && wanted.lastFetchedEpoch() < requireNonNull(log.leaderEpochs().earliest()).epoch()) {
            if (!TieredLog.of(log).isOnlyRemote(wanted.fetchOffset() - 1)) {
                found.diverge(log.endOffsetFor(wanted.lastFetchedEpoch()));
                return;
            }
            int epoch = TieredLog.of(log).epochs().epochOf(wanted.fetchOffset() - 1);
            boolean isKnown = epoch >= 0 && wanted.fetchOffset() <= requireNonNull(log.remote()).endOffset();
            if (epoch != wanted.lastFetchedEpoch() && (isKnown || !isElectable)) {
                found.fail(ErrorCode.OFFSET_MOVED_TO_TIERED_STORAGE);
            }
        }
    }

    /**
     * Resets an empty follower to the leader's log start offset. The follower has no epoch to compare, and its own log
     * start offset may come from a log that an unclean election discarded. If it became the leader, it would delete the
     * valid records below that offset.
     */
    private static void checkEmptyLog(FetchedPartition found, ServedPartition leader,
            FetchRequest.FetchPartition wanted) {
        long startOffset = leader.log().logStartOffset();
        RemoteLog remote = leader.log().remote();
        boolean maySkip = remote != null && (!remote.isLoaded() || wanted.fetchOffset() <= remote.endOffset());
        if (wanted.fetchOffset() == wanted.logStartOffset() && wanted.fetchOffset() > startOffset && !maySkip) {
            found.diverge(new EpochEnd(leader.leaderEpoch(), startOffset));
        }
    }

    /** Records the fetch offsets of a follower whose log does not diverge. */
    private static void recordFollowerOffsets(FetchSender sender, List<FetchedPartition> partitions) {
        for (FetchedPartition partition : partitions) {
            if (partition.isReadable()) {
                FetchRequest.FetchPartition wanted = partition.requested().wanted();
                PartitionLeader leader = (PartitionLeader) partition.requireServed();
                try {
                    leader.diskSpace().onFetch(sender.brokerId(), FollowerFields.directoryIn(wanted));
                    if (leader.log().config().compacts()) {
                        leader.followerCompacted(sender.brokerId(), FollowerFields.cleanOffsetIn(wanted));
                    }
                    leader.followerFetched(sender.brokerId(), sender.brokerEpoch(), wanted.fetchOffset(),
                            wanted.logStartOffset());
                } catch (RuntimeException | StackOverflowError | LinkageError e) {
                    throw InvariantViolation.interrupted("a follower's progress in " + leader.log().partition(), e);
                }
            }
        }
    }

    /**
     * Reads partitions in order until max_bytes is reached. The first batch is returned even if it is larger, so that
     * the client can continue.
     */
    private void read(PartitionReads request, ShardFetchResult result) {
        PrefetchLimit prefetches = new PrefetchLimit(request.maxBytes());
        for (FetchedPartition partition : result.partitions()) {
            if (partition.isReadable()) {
                // With a fixed order, the last partitions would starve if the first partitions counted for more than
                // their part of the response.
                int maxCountedBytes = request.order() == FetchOrder.REQUEST ? partition.maxBytes() : Integer.MAX_VALUE;
                prefetches.read(partition.requireServed().log(), maxCountedBytes, () -> readWithin(request, partition,
                        request.maxBytes() - result.sizeBytes(), result.sizeBytes() == 0, result.heapBytes()));
                if (result.sizeBytes() > 0) {
                    partition.onReadAfterOthers();
                }
            }
            if (partition.error() == ErrorCode.NONE) {
                PartitionLog log = partition.requireServed().log();
                partition.offsets(log.highWatermark(), log.lastStableOffset(), TieredLog.of(log).startOffset());
                // A broker epoch implies a Fetch version that supports tagged fields.
                if (request.sender().isFollower() && request.sender().brokerEpoch() >= 0) {
                    addGapAndCompactionFields(partition, log);
                }
            }
            result.count(partition);
        }
    }

    /** Applies even if no records were read, because a follower takes a leader without these fields for Kafka. */
    private static void addGapAndCompactionFields(FetchedPartition partition, PartitionLog log) {
        partition.allowGapsBelow(partition.requested().wanted().fetchOffset() < log.gapsBelow() ? log.gapsBelow() : 0);
        if (log.config().compacts()) {
            partition.describe(log.expiration());
        }
    }

    /**
     * Reads one partition for a share group, with the limits and the errors of a fetch.
     *
     * @param leader a partition that the caller has found with a grant
     * @param mayCopy whether records may be copied into the heap now
     */
    public ConsumerRead readAt(PartitionLeader leader, FetchSender sender, ConsumerRead.Limits limits,
            BooleanSupplier mayCopy) {
        int index = leader.log().partition().partition();
        FetchedPartition partition = new FetchedPartition(new SessionPartition(noSession,
                new FetchTarget(leader.log().topicId(), null, index), FetchRequest.FetchPartition.builder()
                        .partition(index).fetchOffset(limits.offset()).partitionMaxBytes(limits.maxBytes()).build(),
                0),
                ErrorCode.NONE);
        partition.servedBy(leader);
        readWithin(new PartitionReads(List.of(), FetchOrder.ROTATION, sender, limits.maxBytes(), mayCopy), partition,
                limits.maxBytes(), limits.minOneBatch(), limits.heapBytes());
        return partition.toRead();
    }

    private void readWithin(PartitionReads request, FetchedPartition partition, long maxBytes, boolean minOneBatch,
            long heapBytes) {
        long bytesLeft = Math.min(maxBytes, partition.maxBytes());
        boolean copies = !partition.requireServed().log().canHoldFile();
        if (partition.isOnlyRemote()) {
            bytesLeft = Math.min(bytesLeft, MAX_REMOTE_BYTES - heapBytes);
        } else if (copies) {
            bytesLeft = Math.min(bytesLeft, MAX_COPIED_BYTES - heapBytes);
        }
        if (minOneBatch || bytesLeft > 0) {
            read(request, partition, (int) Math.max(0, bytesLeft), minOneBatch, copies);
        }
    }

    private void read(PartitionReads request, FetchedPartition partition, int maxBytes, boolean minOneBatch,
            boolean copies) {
        FetchSender sender = request.sender();
        long offset = partition.requested().wanted().fetchOffset();
        ServedPartition served = partition.requireServed();
        try {
            if (partition.isOnlyRemote()) {
                readRemote(request, partition, maxBytes, minOneBatch);
                return;
            }
            LogRead read = sender.isFollower() ? readForFollower(sender, partition, maxBytes, minOneBatch)
                    : served.read(offset, maxBytes, minOneBatch, sender.committedOnly());
            if (read.outOfRange()) {
                partition.fail(ErrorCode.OFFSET_OUT_OF_RANGE);
                return;
            }
            read = copies ? copyOf(read, request) : read;
            partition.found(read, sender.committedOnly() ? abortedTransactions(served.log(), offset, read) : null);
            if (read.sizeBytes() > 0 && served instanceof FollowerReadView) {
                selector.servedByFollower();
            }
        } catch (NotLoadedException e) {
            partition.found(LogRead.COLD, List.of());
        } catch (DiskException e) {
            partition.fail(ErrorCode.KAFKA_STORAGE_ERROR);
        } catch (LogDirectoryOffline | CorruptFileException e) {
            ErrorCode error = lookup.errorOf(e);
            if (e instanceof CorruptFileException && sender.isFollower()) {
                ((PartitionLeader) served).onFollowerHitCorruption(sender.brokerId());
            }
            // Another ISR member will serve the records, so the client gets an error that it retries.
            boolean isLast = partition.isOnlyRemote()
                    || (served instanceof PartitionLeader leader && !leader.hasIntactFollower());
            partition.fail(isLast ? error : ErrorCode.KAFKA_STORAGE_ERROR);
            if (e instanceof CorruptFileException) {
                metrics.mark(served.log().partition().topic(), TopicMeter.FAILED_FETCH_REQUESTS, 1);
            }
        }
    }

    private static LogRead copyOf(LogRead read, PartitionReads request) {
        if (read.region() == null || request.mayCopy().getAsBoolean()) {
            return read.copied();
        }
        read.region().release();
        return LogRead.TOO_LARGE;
    }

    /** Only the leader reads the object store, and only for consumers. */
    private static void readRemote(PartitionReads request, FetchedPartition partition, int maxBytes,
            boolean minOneBatch) {
        FetchSender sender = request.sender();
        if (sender.isFollower()) {
            partition.fail(ErrorCode.OFFSET_MOVED_TO_TIERED_STORAGE);
        } else if (!request.mayCopy().getAsBoolean()) {
            partition.found(LogRead.TOO_LARGE, sender.committedOnly() ? List.of() : null);
        } else if (partition.requireServed() instanceof PartitionLeader leader) {
            RemoteLog.Read read = requireNonNull(leader.log().remote()).read(
                    partition.requested().wanted().fetchOffset(), maxBytes, minOneBatch,
                    leader.readableEnd(sender.committedOnly()), sender.committedOnly());
            partition.found(read.batches(), sender.committedOnly() ? read.aborted() : null);
            partition.waitIfCold(read.minWaitMs());
        } else {
            partition.fail(ErrorCode.NOT_LEADER_OR_FOLLOWER);
        }
    }

    private static LogRead readForFollower(FetchSender sender, FetchedPartition partition, int maxBytes,
            boolean minOneBatch) {
        PartitionLeader leader = (PartitionLeader) partition.requireServed();
        long offset = partition.requested().wanted().fetchOffset();
        if (leader.isThrottled(sender.brokerId()) || leader.diskSpace().isPaused(sender.brokerId())) {
            partition.throttle();
            return leader.readNothing(offset);
        }
        return leader.readForFollower(offset, maxBytes, minOneBatch);
    }

    private static List<AbortedTransaction> abortedTransactions(PartitionLog log, long offset, LogRead read) {
        if (read.region() == null) {
            return List.of();
        }
        try {
            return log.lookup().withoutBlocking(() -> log.lookup().abortedTransactionsOfRead(offset, read.sizeBytes()));
        } catch (RuntimeException e) {
            read.region().release();
            throw e;
        }
    }

    /**
     * Whether the session can skip this partition until it changes: the client has read everything, and the leader does
     * not need the client's offsets.
     */
    boolean canBeIdle(FetchSender sender, FetchedPartition partition) {
        if (!partition.isEmpty() || !(partition.served() instanceof PartitionLeader leader)) {
            return false;
        }
        long offset = partition.requested().wanted().fetchOffset();
        return sender.isFollower() ? leader.canBeIdle(sender.brokerId(), offset)
                : !leader.isEpochEnded() && offset >= leader.readableEnd(sender.committedOnly())
                        && !selector.mayPreferOthers(sender);
    }

    /** Counts the records that this shard has read for a follower towards the replication throttle (KIP-73). */
    void countRead(FetchSender sender, ShardFetchResult result) {
        if (sender.isFollower()) {
            for (FetchedPartition partition : result.partitions()) {
                if (partition.sizeBytes() > 0) {
                    ((PartitionLeader) partition.requireServed()).sent(sender.brokerId(),
                            partition.sizeBytes());
                }
            }
        }
    }

    /**
     * Reports a response to the simulator's starvation check. Without a session, the client must rotate the partitions
     * itself (KIP-74). Only followers are known to do so, and their connection then stands in for the session.
     */
    void probeResponse(FetchSender sender, int sessionId, List<FetchedPartition> found) {
        if (sessionId == FetchSession.NOT_KEPT && !sender.isFollower()) {
            return;
        }
        FetchProbes.Kind kind = sender.isFollower() ? FetchProbes.Kind.FOLLOWER : FetchProbes.Kind.CONSUMER;
        long id = sessionId != FetchSession.NOT_KEPT ? sessionId
                : -(((long) sender.brokerId() << Integer.SIZE) | sender.client().address().port());
        for (int i = 0; i < found.size(); i++) {
            probes.onPartition(kind, id, found.get(i).target(), found.get(i).status());
        }
        probes.onResponse(kind, id);
    }

    /** Counts a response's records, including records read by other shards. The topic may have been deleted since. */
    void countSent(FetchSender sender, List<FetchedPartition> response) {
        TopicMeter meter = sender.isFollower() ? TopicMeter.REPLICATION_BYTES_OUT : TopicMeter.BYTES_OUT;
        for (int i = 0; i < response.size(); i++) {
            FetchedPartition partition = response.get(i);
            if (partition.sizeBytes() > 0) {
                metrics.mark(requireNonNull(partition.topic()), meter, partition.sizeBytes(), topicExists);
            }
        }
    }
}
