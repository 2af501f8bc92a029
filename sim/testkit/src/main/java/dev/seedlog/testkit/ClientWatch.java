package dev.seedlog.testkit;

import static dev.seedlog.sim.rule.ClientMessages.isCommit;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.client.share.ClientAcknowledgeType;
import dev.seedlog.metadata.TopicsImage;
import dev.seedlog.sim.journal.Journal;
import dev.seedlog.sim.journal.Journal.Kind;
import dev.seedlog.sim.journal.RecordRange;
import dev.seedlog.sim.oracle.replica.AcknowledgedRange;
import dev.seedlog.sim.oracle.response.WireTap;
import dev.seedlog.sim.rule.ClientMessages;
import dev.seedlog.simjvm.Frames;
import dev.seedlog.simjvm.ProcessObserver;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.ConsumerGroupHeartbeatRequest;
import dev.seedlog.wire.message.EndTxnRequest;
import dev.seedlog.wire.message.JoinGroupRequest;
import dev.seedlog.wire.message.JoinGroupResponse;
import dev.seedlog.wire.message.OffsetCommitRequest;
import dev.seedlog.wire.message.ProduceRequest;
import dev.seedlog.wire.message.ProduceResponse;
import dev.seedlog.wire.message.ShareAcknowledgeRequest;
import dev.seedlog.wire.message.ShareFetchRequest;
import dev.seedlog.wire.message.ShareFetchResponse;
import dev.seedlog.wire.message.ShareGroupHeartbeatRequest;
import dev.seedlog.wire.message.StreamsGroupHeartbeatRequest;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.StreamSupport;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.jspecify.annotations.Nullable;

/**
 * Observes a simulated process from its start until it exits or crashes. Records the process's requests, polls and log
 * lines in the {@link Journal}, records its acknowledgements and commits in {@link Traffic}, and notifies the
 * {@link Supervisor} whenever the process reaches a fault injection point ({@link Moment}).
 */
final class ClientWatch implements ProcessObserver {

    private static final Level MIN_LEVEL = Boolean.getBoolean("seedlog.debug") ? Level.DEBUG : Level.INFO;
    private static final Set<Api> APIS = EnumSet.of(Api.PRODUCE, Api.OFFSET_COMMIT, Api.END_TXN, Api.JOIN_GROUP,
            Api.CONSUMER_GROUP_HEARTBEAT, Api.STREAMS_GROUP_HEARTBEAT, Api.SHARE_GROUP_HEARTBEAT, Api.SHARE_FETCH,
            Api.SHARE_ACKNOWLEDGE);

    private final SimulatedRun run;
    private final Supervisor process;
    private final StaticsWatch.Life statics;
    private final WireTap tap;
    /** The offsets that the process last tried to commit. Auto-commit repeats them while the consumer is idle. */
    private final Map<Map.Entry<String, TopicPartition>, Long> lastOffsets = new HashMap<>();
    /** The records in open transactions, by transactional id. They count as acknowledged only after the commit. */
    private final Map<String, List<RecordRange>> uncommitted = new HashMap<>();
    private boolean isResponseLost;

    ClientWatch(SimulatedRun run, Supervisor process) {
        this.run = run;
        this.process = process;
        this.statics = run.statics().beginLife(process);
        this.tap = new WireTap(run.world(), APIS, Integer.MAX_VALUE, exchange -> {
            if (exchange.response() == null) {
                onRequest(exchange.request());
            } else {
                onResponse(exchange.request(), exchange.response());
            }
        });
    }

    @Override
    public boolean isLogged(Level level, String className) {
        return level.getSeverity() >= MIN_LEVEL.getSeverity();
    }

    @Override
    public void onLog(Level level, String className, String line) {
        String origin =
                (level == Level.WARNING ? "WARN" : level) + " " + className.substring(className.lastIndexOf('.') + 1);
        String text = className.isEmpty() ? line : origin + ": " + line;
        process.note(level == Level.ERROR || Frames.isApplication(className) ? Kind.STEP : Kind.DETAIL, text, null);
        run.stalls().onLog(process.name(), level, text);
    }

    @Override
    public void onUncaught(Throwable thrown) {
        process.onUncaught(thrown);
    }

    @Override
    public void onAssertion(AssertionError created) {
        process.onAssertion(created);
    }

    @Override
    public void onStaticRead(String fieldName, @Nullable Object value) {
        statics.onRead(fieldName, value);
    }

    @Override
    public void onStaticWrite(String fieldName) {
        statics.onWrite(fieldName);
    }

    @Override
    public void onPoll(Object polled) {
        List<RecordRange> ranges = polled instanceof ConsumerRecords<?, ?> records && !records.isEmpty()
                ? RecordRange.spanning(StreamSupport.stream(records.spliterator(), false).map(KafkaRecords::positionOf))
                : List.of();
        run.stalls().onPoll(process.name(), ranges);
        if (!ranges.isEmpty()) {
            ranges.forEach(range -> process.note(Kind.STEP, "polled " + range, range));
            process.onMoment(Moment.AFTER_POLL);
        }
    }

    @Override
    public Connection onJdbcConnection(Connection connection) {
        return run.databases().accept(process, connection);
    }

    @Override
    public void onEnded() {
        run.databases().onEnded(process);
    }

    /** Kafka's clients write each request with one call. */
    @Override
    public void onWrite(long connection, byte[] bytes) {
        Api api = bytes.length < Integer.BYTES + Short.BYTES ? null
                : Api.forId(ByteBuffer.wrap(bytes).getShort(Integer.BYTES));
        run.journal().addRequest(process.name(), "sends " + (api == null ? "" : api.apiName() + ", ") + bytes.length
                + " bytes, checksum " + Integer.toHexString(Arrays.hashCode(bytes)), bytes);
        decode(connection, true, bytes);
    }

    @Override
    public boolean onReceive(long connection, byte[] bytes) {
        isResponseLost = false;
        decode(connection, false, bytes);
        return !isResponseLost;
    }

    @Override
    public void onListen(int port, boolean isListening) {
        process.calls().onListen(port, isListening);
    }

    @Override
    public void onCall(long connection, HostPort service, byte[] bytes) {
        process.calls().onCall(connection, service, bytes);
    }

    @Override
    public boolean onCallResponse(long connection, HostPort service, byte[] bytes) {
        return process.calls().onResponse(connection, service, bytes);
    }

    @Override
    public void onRespond(String caller, byte[] bytes) {
        process.calls().onWrite(caller, bytes);
    }

    private void decode(long connection, boolean isRequest, byte[] bytes) {
        tap.onSent(connection, isRequest, "", "", bytes);
        tap.afterEvent();
    }

    private void onRequest(WireMessage request) {
        if (request instanceof JoinGroupRequest join) {
            process.onSessionTimeout(join.sessionTimeoutMs());
        } else if (request instanceof ConsumerGroupHeartbeatRequest heartbeat) {
            onHeartbeat("consumer", heartbeat.groupId(), heartbeat.memberId());
        } else if (request instanceof StreamsGroupHeartbeatRequest heartbeat) {
            onHeartbeat("streams", heartbeat.groupId(), heartbeat.memberId());
        } else if (request instanceof ShareGroupHeartbeatRequest heartbeat) {
            onHeartbeat("share", heartbeat.groupId(), heartbeat.memberId());
        } else if (request instanceof OffsetCommitRequest commit) {
            commit.topics().forEach(topic -> topic.partitions().forEach(partition -> onCommit(commit.groupId(),
                    new TopicPartition(topicName(topic.name(), topic.topicId()), partition.partitionIndex()),
                    partition.committedOffset())));
        } else if (request instanceof EndTxnRequest end) {
            process.note(Kind.STEP, "asks to " + (end.committed() ? "commit" : "abort") + " its transaction", null);
        } else if (request instanceof ShareFetchRequest fetch) {
            AcknowledgedRange.allIn(fetch).forEach(sent -> onAcknowledging(String.valueOf(fetch.groupId()), sent));
        } else if (request instanceof ShareAcknowledgeRequest acks) {
            AcknowledgedRange.allIn(acks).forEach(sent -> onAcknowledging(String.valueOf(acks.groupId()), sent));
        }
        if (request instanceof ProduceRequest || isCommit(request)) {
            process.onMoment(isCommit(request) ? Moment.BEFORE_COMMIT : Moment.BEFORE_SEND);
        }
    }

    /**
     * In consumer, share and streams groups, the member chooses its id and the coordinator sets the session timeout.
     */
    private void onHeartbeat(String type, String groupId, String memberId) {
        run.journal().onJoined(memberId, process.name());
        process.onSessionTimeout(run.sessionTimeoutMs(type, groupId));
    }

    private void onAcknowledging(String group, AcknowledgedRange sent) {
        ClientAcknowledgeType type = sent.range().type();
        RecordRange records = new RecordRange(new TopicPartition(topicName("", sent.topicId()), sent.partition()),
                sent.range().firstOffset(), sent.range().lastOffset());
        if (type != ClientAcknowledgeType.GAP) {
            process.note(Kind.STEP, "asks to " + type.name().toLowerCase(Locale.ROOT) + " " + records, records);
        }
        if (type != ClientAcknowledgeType.RELEASE && type != ClientAcknowledgeType.RENEW) {
            run.stalls().deliveries().onCompleted(group, records);
        }
    }

    private void onAcquired(String group, ShareFetchResponse response) {
        response.responses().forEach(topic -> topic.partitions().forEach(data -> {
            TopicPartition partition = new TopicPartition(topicName("", topic.topicId()), data.partitionIndex());
            data.acquiredRecords().forEach(acquired -> run.stalls().deliveries().onAcquired(group,
                    new RecordRange(partition, acquired.firstOffset(), acquired.lastOffset())));
        }));
    }

    private void onCommit(String group, TopicPartition partition, long offset) {
        RecordRange covered = run.traffic().onCommit(run.world().nowNanos(), process.name(), group, partition, offset);
        if (!Objects.equals(lastOffsets.put(Map.entry(group, partition), offset), offset)) {
            process.note(Kind.STEP, "asks to commit offset " + offset + " of " + partition, covered);
        }
    }

    private void onResponse(WireMessage request, WireMessage response) {
        if (response instanceof JoinGroupResponse joined) {
            run.journal().onJoined(joined.memberId(), process.name());
        } else if (request instanceof ShareFetchRequest fetch && response instanceof ShareFetchResponse fetched) {
            onAcquired(String.valueOf(fetch.groupId()), fetched);
        }
        if (isResponseLost || !(request instanceof ProduceRequest || isCommit(request))) {
            return;
        }
        isResponseLost = process.onMoment(isCommit(request) ? Moment.AFTER_COMMIT : Moment.AFTER_SEND);
        String what = isCommit(request) ? "its commit" : "its send";
        if (isResponseLost) {
            process.note(Kind.TURNING_POINT, "loses the response to " + what + ", and the connection", null);
            return;
        }
        Set<ErrorCode> errors = ClientMessages.errorsIn(response);
        errors.forEach(error -> process.note(Kind.STEP, "gets " + error + " for " + what, null));
        if (request instanceof ProduceRequest sent && response instanceof ProduceResponse produced) {
            onProduced(sent, produced);
        } else if (request instanceof EndTxnRequest end && errors.isEmpty()) {
            uncommitted.getOrDefault(end.transactionalId(), List.of()).forEach(run.traffic()::onAcknowledged);
            uncommitted.remove(end.transactionalId());
        }
    }

    private void onProduced(ProduceRequest request, ProduceResponse response) {
        TopicsImage topics = run.cluster().metadata().topics();
        for (RecordRange records : ClientMessages.producedRanges(topics, request, response)) {
            if (request.transactionalId() == null) {
                run.traffic().onAcknowledged(records);
            } else {
                uncommitted.computeIfAbsent(request.transactionalId(), unseen -> new ArrayList<>()).add(records);
            }
            process.note(Kind.STEP, "produced " + records, records);
        }
    }

    private String topicName(String name, Uuid id) {
        return ClientMessages.topicName(run.cluster().metadata().topics(), name, id);
    }
}
