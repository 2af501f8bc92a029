package dev.seedlog.client.txn;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Invariant;
import dev.seedlog.base.LateInit;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.client.ClientChannel;
import dev.seedlog.client.ClusterClient;
import dev.seedlog.client.CoordinatorLookup;
import dev.seedlog.client.group.ConsumerGroupMetadata;
import dev.seedlog.client.produce.Producer;
import dev.seedlog.client.produce.ProducerBatch;
import dev.seedlog.client.produce.ProducerListener;
import dev.seedlog.client.produce.ProducerSession;
import dev.seedlog.client.produce.ProducerSessions;
import dev.seedlog.client.produce.ProducerSettings;
import dev.seedlog.env.CloseReason;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.Timer;
import dev.seedlog.record.BatchBuilder;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.WireReader;
import dev.seedlog.wire.frame.ResponseHandler;
import dev.seedlog.wire.message.AddOffsetsToTxnResponse;
import dev.seedlog.wire.message.AddPartitionsToTxnResponse;
import dev.seedlog.wire.message.AddPartitionsToTxnResponse.AddPartitionsToTxnPartitionResult;
import dev.seedlog.wire.message.AddPartitionsToTxnResponse.AddPartitionsToTxnTopicResult;
import dev.seedlog.wire.message.EndTxnResponse;
import dev.seedlog.wire.message.InitProducerIdResponse;
import java.util.SortedMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Writes records and commits consumer offsets atomically, in transactions (KIP-98).
 *
 * <p>Each transaction uses the protocol version selected by the {@code transaction.version} feature at the time the
 * transaction starts, except that an upgrade waits for a new epoch. Only one request to the transaction coordinator is
 * in flight at a time, so EndTxn cannot overtake AddPartitionsToTxn. Requests that get no response are retried, which
 * is safe because the coordinator detects duplicates.
 *
 * <p>If a batch or an offset commit fails, the transaction can only be aborted. If the producer has been fenced, it
 * finds out from the coordinator's response to the abort. An abort does not wait for in-flight batches, because brokers
 * reject batches that arrive late. With transaction protocol V1, the producer must bump its epoch after such an abort,
 * because it no longer knows the next sequence number (KIP-360).
 */
public final class TransactionalProducer {

    private final ClusterClient cluster;
    private final TransactionSettings settings;
    private final TransactionListener listener;
    private final TransactionRequests requests;
    private final CoordinatorLookup coordinator;
    private final TransactionOffsets offsets;
    private final Producer producer;
    /** Runs the next request to the coordinator. None is sent while this timer is armed. */
    private final Timer step;
    private final TreeSet<TopicPartition> missing = new TreeSet<>();
    private final TreeSet<TopicPartition> added = new TreeSet<>();
    private TransactionalProducerState state = TransactionalProducerState.INITIALIZING;
    private TransactionVersion protocol = TransactionVersion.V1;
    private ProducerSession session = ProducerSession.NONE;
    private @Nullable String addedGroup;
    private boolean asking;
    /** Whether a transaction may be open at the coordinator. */
    private boolean opened;
    private boolean needsNewEpoch;
    /** Whether a V1 transaction has ended with the current epoch. */
    private boolean isEpochUsed;
    private int endAttempts;

    /**
     * Creates a producer and requests its producer id. This fences all other producers with the same transactional id.
     *
     * @param sending the settings for batches, which must be idempotent
     * @param batches the callbacks for batches
     * @param listener the callbacks for transactions
     */
    public TransactionalProducer(ShardEnv env, ClusterClient cluster, ProducerSettings sending,
            TransactionSettings settings, BatchBuilder builder, ProducerListener batches,
            TransactionListener listener) {
        if (!sending.idempotent()) {
            throw new IllegalArgumentException("a transactional producer must be idempotent");
        }
        this.cluster = cluster;
        this.settings = settings;
        this.listener = listener;
        this.requests = new TransactionRequests(settings);
        this.step = env.timers().create("transaction", this::advance);
        this.coordinator = new CoordinatorLookup(env, cluster, CoordinatorLookup.KeyType.TRANSACTION,
                settings.transactionalId(), settings.retryBackoffNanos(), new Found());
        this.offsets = new TransactionOffsets(env, cluster, requests, settings.retryBackoffNanos(), new Offsets());
        this.producer = new Producer(env, cluster, sending, builder, new Batches(batches), unused -> new Sessions());
        cluster.addListener(this::advance);
        step.startIn(0);
    }

    /** The present state. */
    public TransactionalProducerState state() {
        return state;
    }

    /**
     * Whether the next transaction may identify topics by id. Protocol V1 needs an older Produce version, and one more
     * transaction may use V1 after an upgrade (see {@link #begin}).
     */
    public boolean mayUseTopicIds() {
        return TransactionVersion.of(cluster) == TransactionVersion.V2 && !isEpochUsed;
    }

    /** Begins a transaction. The state must be {@link TransactionalProducerState#READY}. */
    public void begin() {
        become(TransactionalProducerState.IN_TRANSACTION);
        TransactionVersion offered = TransactionVersion.of(cluster);
        if (offered == TransactionVersion.V2 && isEpochUsed) {
            // A V2 batch does not wait for the markers of a V1 transaction with the same epoch, and would join that
            // transaction. So this one still uses V1, and the epoch is bumped after it (KIP-890).
            needsNewEpoch = true;
        } else {
            protocol = offered;
        }
    }

    /** Adds a batch to the transaction. {@link #advance} sends it. */
    public void add(ProducerBatch batch) {
        requireOpen();
        if (protocol == TransactionVersion.V2) {
            opened = true;
        } else if (!added.contains(batch.partition())) {
            missing.add(batch.partition());
        }
        producer.add(batch);
    }

    /** Adds the offsets of a consumer to the transaction. All offsets of a transaction must belong to one group. */
    public void sendOffsets(ConsumerGroupMetadata group, SortedMap<TopicPartition, Long> positions) {
        requireOpen();
        opened |= protocol == TransactionVersion.V2;
        offsets.add(group, positions);
    }

    /** Commits the transaction when all batches and offsets are acknowledged. */
    public void commit() {
        become(TransactionalProducerState.COMMITTING);
        step.startIn(0);
    }

    /** Aborts the transaction. */
    public void abort() {
        become(TransactionalProducerState.ABORTING);
        step.startIn(0);
    }

    /** Stops the producer without a callback. An open transaction is aborted when it times out. */
    public void stop() {
        state = TransactionalProducerState.STOPPED;
        step.stop();
        coordinator.stop();
        offsets.stop();
        producer.stop();
    }

    /** Sends all requests that can be sent. */
    public void advance() {
        if (state == TransactionalProducerState.IN_TRANSACTION || state == TransactionalProducerState.COMMITTING) {
            producer.advance();
            if (offsets.pendingGroup() != null && isGroupAdded()) {
                offsets.advance(session, protocol);
            }
        }
        if (asking || step.armed()) {
            return;
        }
        switch (state) {
            case INITIALIZING -> ask(Api.INIT_PRODUCER_ID, version -> requests.init(session, version),
                    new Initialized());
            case IN_TRANSACTION -> addMissing();
            case COMMITTING -> {
                if (!addMissing() && producer.pending() == 0 && offsets.isDone()) {
                    end(true);
                }
            }
            case ABORTING -> {
                // A late request of this transaction must not become part of the next one.
                needsNewEpoch |= producer.removeAll() | offsets.clear();
                end(false);
            }
            default -> {
                // The application calls the next method.
            }
        }
    }

    private void requireOpen() {
        if (state != TransactionalProducerState.IN_TRANSACTION) {
            throw new IllegalStateException("cannot add to a transaction in state " + state);
        }
    }

    private void become(TransactionalProducerState next) {
        Invariant.check(state.next().contains(next), "client-transaction-state",
                "a transactional producer went from " + state + " to " + next);
        state = next;
    }

    private boolean isGroupAdded() {
        return protocol == TransactionVersion.V2 || requireNonNull(offsets.pendingGroup()).equals(addedGroup);
    }

    /** Sends AddPartitionsToTxn or AddOffsetsToTxn if protocol V1 requires it. */
    private boolean addMissing() {
        if (!missing.isEmpty()) {
            PartitionsAdded response = new PartitionsAdded(new TreeSet<>(missing));
            ask(Api.ADD_PARTITIONS_TO_TXN, version -> requests.addPartitions(session, response.partitions), response);
            return true;
        }
        if (offsets.pendingGroup() != null && !isGroupAdded()) {
            String group = offsets.pendingGroup();
            ask(Api.ADD_OFFSETS_TO_TXN, version -> requests.addOffsets(session, group), new GroupAdded(group));
            return true;
        }
        return false;
    }

    private void end(boolean commit) {
        if (opened) {
            endAttempts++;
            ask(Api.END_TXN, version -> requests.end(session, commit), new Ended());
        } else {
            completed(session);
        }
    }

    private void ask(Api api, Request request, Receiver response) {
        ClientChannel channel = coordinator.channel();
        if (channel == null) {
            return;
        }
        short version = protocol.version(api, channel);
        asking = channel.send(api, version, request.build(version), response);
        if (asking) {
            opened |= state != TransactionalProducerState.INITIALIZING;
        } else {
            step.startIn(settings.retryBackoffNanos());
        }
    }

    private void completed(ProducerSession next) {
        boolean committed = state == TransactionalProducerState.COMMITTING;
        missing.clear();
        added.clear();
        addedGroup = null;
        offsets.clear();
        isEpochUsed |= opened && protocol == TransactionVersion.V1;
        opened = false;
        endAttempts = 0;
        if (!next.equals(session)) {
            beginSession(next);
        }
        become(needsNewEpoch ? TransactionalProducerState.INITIALIZING : TransactionalProducerState.READY);
        if (committed) {
            listener.onCommitted();
        } else {
            listener.onAborted();
        }
        if (state == TransactionalProducerState.READY) {
            listener.onReady();
        }
    }

    private void beginSession(ProducerSession next) {
        session = next;
        needsNewEpoch = false;
        isEpochUsed = false;
        producer.begin(next);
    }

    /** Fails the transaction, unless it failed before. */
    private void fail(ErrorCode why) {
        if (state == TransactionalProducerState.IN_TRANSACTION || state == TransactionalProducerState.COMMITTING) {
            become(TransactionalProducerState.ABORTABLE_ERROR);
            listener.onAbortable(why);
        }
    }

    /** Stops after a fatal error. If an EndTxn response was lost before it, the transaction may be committed. */
    private void stop(ErrorCode why) {
        boolean mayBeCommitted = state == TransactionalProducerState.COMMITTING
                && (endAttempts > 1 || (endAttempts == 1 && why == ErrorCode.UNKNOWN_SERVER_ERROR));
        stop();
        listener.onStopped(why, mayBeCommitted);
    }

    /** Builds a request for a given API version. */
    @FunctionalInterface
    private interface Request {
        WireMessage build(short version);
    }

    /** Handles the result of the coordinator lookup. */
    private final class Found implements CoordinatorLookup.Listener {
        @Override
        public void onProgress() {
            advance();
        }

        @Override
        public void onRejected(ErrorCode error) {
            stop(error);
        }
    }

    /** Handles the results of transactional offset commits. */
    private final class Offsets implements TransactionOffsets.Owner {
        @Override
        public void advance() {
            TransactionalProducer.this.advance();
        }

        @Override
        public void onOffsetsRejected(ErrorCode why) {
            fail(why);
        }
    }

    /** Handles the results of batches. A batch that is not acknowledged fails the transaction. */
    private final class Batches implements ProducerListener {
        private final ProducerListener application;

        private Batches(ProducerListener application) {
            this.application = application;
        }

        @Override
        public void onSession(ProducerSession next) {
            application.onSession(next);
        }

        @Override
        public void onSending(ProducerBatch batch, ClientChannel channel) {
            application.onSending(batch, channel);
        }

        @Override
        public void onAcked(ProducerBatch batch, ClientChannel channel, long baseOffset) {
            application.onAcked(batch, channel, baseOffset);
            if (state == TransactionalProducerState.COMMITTING && producer.pending() == 0) {
                advance();
            }
        }

        @Override
        public void onUnknown(ProducerBatch batch) {
            application.onUnknown(batch);
            fail(ErrorCode.REQUEST_TIMED_OUT);
        }

        @Override
        public void onRejected(ProducerBatch batch, ErrorCode why) {
            application.onRejected(batch, why);
            fail(why);
        }
    }

    /** Supplies the underlying producer with the producer id and epoch that the transaction coordinator assigns. */
    private final class Sessions implements ProducerSessions {
        @Override
        public void request() {
            // The next transaction brings one.
        }

        @Override
        public @Nullable ProducerSession next(@Nullable ProducerSession ended, ErrorCode why) {
            needsNewEpoch = true;
            fail(why);
            return null;
        }

        @Override
        public void stop() {
            // The transaction's requests are stopped elsewhere.
        }

        @Override
        public boolean admits(TopicPartition partition) {
            boolean open = state == TransactionalProducerState.IN_TRANSACTION
                    || state == TransactionalProducerState.COMMITTING;
            return open && (protocol == TransactionVersion.V2 || added.contains(partition));
        }

        @Override
        public String transactionalId() {
            return settings.transactionalId();
        }

        @Override
        public short produceVersion(ClientChannel channel) {
            return protocol.version(Api.PRODUCE, channel);
        }
    }

    /** Handles a response of the transaction coordinator. */
    private abstract class Receiver implements ResponseHandler {

        /** Decodes the response and returns its error. */
        abstract ErrorCode read(WireReader body, short version);

        /** The request succeeded. */
        abstract void done();

        /** The request failed with an error that is not retriable. */
        void rejected(ErrorCode error) {
            stop(error);
        }

        @Override
        public final void onResponse(WireReader body, short version) {
            asking = false;
            ErrorCode error = read(body, version);
            if (state == TransactionalProducerState.STOPPED) {
                return;
            }
            if (error == ErrorCode.NONE) {
                done();
            } else if (error.isRetriable()) {
                if (error == ErrorCode.NOT_COORDINATOR || error == ErrorCode.COORDINATOR_NOT_AVAILABLE) {
                    coordinator.invalidate();
                }
                step.startIn(settings.retryBackoffNanos());
            } else {
                rejected(error);
            }
            advance();
        }

        @Override
        public final void onLost(CloseReason why) {
            asking = false;
            if (state != TransactionalProducerState.STOPPED) {
                coordinator.invalidate();
                step.startIn(settings.retryBackoffNanos());
            }
        }
    }

    /** Handles an InitProducerId response. */
    private final class Initialized extends Receiver {
        @LateInit
        private ProducerSession next;

        @Override
        ErrorCode read(WireReader body, short version) {
            InitProducerIdResponse response = InitProducerIdResponse.read(body, version);
            next = new ProducerSession(response.producerId(), response.producerEpoch());
            return ErrorCode.forCode(response.errorCode());
        }

        @Override
        void done() {
            beginSession(next);
            become(TransactionalProducerState.READY);
            listener.onReady();
        }
    }

    /** Handles errors of AddPartitionsToTxn and AddOffsetsToTxn. */
    private abstract class Added extends Receiver {
        @Override
        void rejected(ErrorCode error) {
            switch (error) {
                case TRANSACTION_ABORTABLE, TOPIC_AUTHORIZATION_FAILED, GROUP_AUTHORIZATION_FAILED -> fail(error);
                default -> stop(error);
            }
        }
    }

    /** Handles an AddPartitionsToTxn response. The coordinator adds all partitions or none. */
    private final class PartitionsAdded extends Added {
        private final TreeSet<TopicPartition> partitions;

        private PartitionsAdded(TreeSet<TopicPartition> partitions) {
            this.partitions = partitions;
        }

        @Override
        ErrorCode read(WireReader body, short version) {
            ErrorCode first = ErrorCode.NONE;
            for (AddPartitionsToTxnTopicResult topic : AddPartitionsToTxnResponse.read(body, version)
                    .resultsByTopicV3AndBelow()) {
                for (AddPartitionsToTxnPartitionResult result : topic.resultsByPartition()) {
                    ErrorCode error = ErrorCode.forCode(result.partitionErrorCode());
                    if (first == ErrorCode.NONE || first == ErrorCode.OPERATION_NOT_ATTEMPTED) {
                        first = error == ErrorCode.NONE ? first : error;
                    }
                }
            }
            return first;
        }

        @Override
        void done() {
            added.addAll(partitions);
            missing.removeAll(partitions);
        }
    }

    /** Handles an AddOffsetsToTxn response. */
    private final class GroupAdded extends Added {
        private final String groupId;

        private GroupAdded(String groupId) {
            this.groupId = groupId;
        }

        @Override
        ErrorCode read(WireReader body, short version) {
            return ErrorCode.forCode(AddOffsetsToTxnResponse.read(body, version).errorCode());
        }

        @Override
        void done() {
            addedGroup = groupId;
        }
    }

    /** Handles an EndTxn response. With protocol V2 it contains the next producer id and epoch. */
    private final class Ended extends Receiver {
        @LateInit
        private ProducerSession next;

        @Override
        ErrorCode read(WireReader body, short version) {
            EndTxnResponse response = EndTxnResponse.read(body, version);
            next = protocol == TransactionVersion.V1 ? session
                    : new ProducerSession(response.producerId(), response.producerEpoch());
            return ErrorCode.forCode(response.errorCode());
        }

        @Override
        void done() {
            completed(next);
        }

        @Override
        void rejected(ErrorCode error) {
            boolean neverOpened = protocol == TransactionVersion.V1 && added.isEmpty() && addedGroup == null;
            if (state == TransactionalProducerState.COMMITTING && error == ErrorCode.TRANSACTION_ABORTABLE) {
                fail(error);
            } else if (state == TransactionalProducerState.ABORTING && error == ErrorCode.INVALID_TXN_STATE
                    && neverOpened) {
                // No AddPartitionsToTxn or AddOffsetsToTxn response arrived, and the request had no effect.
                needsNewEpoch = true;
                completed(session);
            } else {
                stop(error);
            }
        }
    }
}
