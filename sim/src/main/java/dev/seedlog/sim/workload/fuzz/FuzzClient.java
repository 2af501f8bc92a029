package dev.seedlog.sim.workload.fuzz;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.HostPort;
import dev.seedlog.base.Uuid;
import dev.seedlog.env.RandomSource;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.metadata.BrokerImage;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.sim.workload.acl.GuestUser;
import dev.seedlog.sim.workload.client.Workload;
import dev.seedlog.sim.workload.history.Recorder;
import dev.seedlog.sim.workload.hostile.HostileConnection;
import dev.seedlog.sim.workload.hostile.ValidValues;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.Payload;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The context of a fuzzing action: connections, the fuzzer's topics, and randomness. */
record FuzzClient(ShardEnv env, Workload workload, RandomSource random) {

    /** The prefix of every topic, group and transactional id that the fuzzer's user may access. */
    static final String PREFIX = "fuzz";
    static final String TOPIC = "fuzz-events";
    static final String COMPACTED_TOPIC = "fuzz-table";
    static final Map<String, String> COMPACTED_CONFIGS = Collections.unmodifiableMap(new TreeMap<>(
            Map.of("cleanup.policy", "compact", "compression.type", "lz4", "message.timestamp.type", "LogAppendTime")));

    Recorder recorder() {
        return workload.recorder();
    }

    /** The latest committed metadata, which a real client could not read. */
    MetadataImage metadata() {
        return workload.clusterWork().nodes().metadata();
    }

    /** A topic's id, or an unused id if the topic does not exist. */
    Uuid topicId(String topic) {
        return metadata().topics().idByName().getOrDefault(topic, new Uuid(1, 1));
    }

    HostPort anyBroker() {
        return oneOf(workload.bootstrap());
    }

    /** The leader of a topic's partition 0, or any broker if there is no leader. */
    HostPort leaderOf(String topic) {
        PartitionImage partition = metadata().topics().partition(topicId(topic), 0);
        BrokerImage leader = partition == null ? null : metadata().cluster().broker(partition.leader());
        return leader == null ? anyBroker()
                : new HostPort(leader.registration().endPoints().get(0).host(), anyBroker().port());
    }

    /** Opens a connection. On a listener without authentication, the client is a super user. */
    HostileConnection connect(HostPort address) {
        HostileConnection connection = new HostileConnection(env, address, recorder(), false);
        connection.clientId(FuzzProgram.NAME);
        return connection;
    }

    HostileConnection connectToSaslListener(HostPort broker) {
        return connect(new HostPort(broker.host(), GuestUser.PORT));
    }

    /** Field values for {@link #TOPIC}, and for a group or transactional id with the given name. */
    ValidValues validValues(String name) {
        return new ValidValues(name, FuzzProgram.NAME, TOPIC, topicId(TOPIC),
                Payload.of(BufferSlice.of(MalformedBatches.validBatch(this))));
    }

    /** Picks the latest version half of the time, because only that version has all fields. */
    short version(Api api) {
        // Version 0 of UpdateFeatures has no validateOnly field.
        int lowest = api == Api.UPDATE_FEATURES ? 1 : api.lowestVersion();
        return oneIn(2) ? api.highestVersion() : (short) (lowest + random.nextInt(api.highestVersion() - lowest + 1));
    }

    boolean oneIn(int count) {
        return random.nextInt(count) == 0;
    }

    <T extends @Nullable Object> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** Changes one byte in a range, either in a single bit or in all bits. */
    void corrupt(byte[] bytes, int from, int to) {
        bytes[from + random.nextInt(to - from)] ^= (byte) (oneIn(4) ? -1 : 1 << random.nextInt(Byte.SIZE));
    }
}
