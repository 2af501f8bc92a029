package dev.seedlog.wire.frame;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.WireReader;
import dev.seedlog.wire.WireWriter;
import dev.seedlog.wire.extension.Extension;
import java.util.function.BiFunction;

/**
 * The protocol variant that a node speaks. A real node always uses Seedlog's variant. The simulator makes some nodes
 * imitate Kafka, to test how the other nodes handle a peer without Seedlog's protocol extensions. An imitating node
 * still uses Seedlog's storage and coordinators.
 */
public enum Dialect {
    /** All versions of requests, and Seedlog's extensions. */
    SEEDLOG(PeerVersions.CURRENT, Integer.MAX_VALUE),
    /** No pre-vote, no Seedlog tagged fields, no {@code seedlog.version}, and Kafka's rules for corrupt replicas. */
    KAFKA_3_9(PeerVersions.KAFKA_3_9, Extension.FIRST_TAG - 1);

    private final PeerVersions versions;
    private final int maxTag;

    Dialect(PeerVersions versions, int maxTag) {
        this.versions = versions;
        this.maxTag = maxTag;
    }

    /** The dialect of a node's process. */
    public static Dialect of(ShardEnv env) {
        return env.faults().imitatesKafka() ? KAFKA_3_9 : SEEDLOG;
    }

    /** The versions that the node sends and serves. */
    public PeerVersions versions() {
        return versions;
    }

    /** Creates a reader for messages from the network. */
    public WireReader newReader() {
        return new WireReader().skipTagsAbove(maxTag);
    }

    /** Creates a writer for messages to the network. */
    public WireWriter newWriter() {
        return new WireWriter().skipTagsAbove(maxTag);
    }

    /** A message that the node passes to itself, with only the fields that it would read from the network. */
    public <M extends WireMessage> M filter(M message, short version, BiFunction<WireReader, Short, M> read) {
        return this == SEEDLOG ? message
                : read.apply(newReader().wrap(BufferSlice.of(message.toBytes(version))), version);
    }
}
