package dev.seedlog.wire;

import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * An immutable Kafka protocol message, or a structure nested in a message. Fields of type {@code bytes} and
 * {@code records} are views of the buffer that the message was read from, and are valid only while that buffer is
 * valid.
 */
public interface WireMessage {

    /**
     * Encodes this message in a version.
     *
     * @throws WireEncodingException if a field is null but not nullable in this version, or is too long
     * @throws UnsupportedFieldException if a field is set that does not exist in this version and is not ignorable
     */
    void write(WireWriter out, short version);

    /**
     * The encoded size, including file regions.
     *
     * @throws WireEncodingException as {@link #write} does
     */
    default int sizeBytes(short version) {
        WireWriter measure = WireWriter.measuring();
        write(measure, version);
        return measure.sizeBytes();
    }

    /**
     * The encoded message in a new array. Not for hot paths or messages with file regions.
     *
     * @throws WireEncodingException as {@link #write} does
     */
    default byte[] toBytes(short version) {
        byte[] bytes = new byte[sizeBytes(version)];
        write(new WireWriter().wrap(new UnsafeBuffer(bytes), 0), version);
        return bytes;
    }

    /** The throttle time in this response; 0 if it has no such field. */
    default int throttleTimeMs() {
        return 0;
    }

    /** A copy of this response with another throttle time, or itself if it has no such field. */
    default WireMessage withThrottleTimeMs(int time) {
        return this;
    }

    /** Passes on the error codes of a response, and of all that it contains. */
    default void countErrors(ErrorCounter counter) {
        // Most messages have none.
    }

    /** The tagged fields (KIP-482) of newer versions. They are preserved when the message is written again. */
    List<UnknownTaggedField> unknownTaggedFields();
}
