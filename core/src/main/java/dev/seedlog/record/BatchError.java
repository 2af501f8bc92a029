package dev.seedlog.record;

import dev.seedlog.wire.ErrorCode;

/** The reasons to reject a batch, with their protocol error codes. */
public enum BatchError {

    /** Valid. */
    NONE(ErrorCode.NONE),
    /** A wrong checksum or length: the batch was corrupted in transit. The producer may retry. */
    CORRUPT(ErrorCode.CORRUPT_MESSAGE),
    /** Larger than allowed, compressed or decompressed. */
    TOO_LARGE(ErrorCode.MESSAGE_TOO_LARGE),
    /** Too large to be decompressed or rewritten in this node's heap. */
    EXCEEDS_HEAP(ErrorCode.MESSAGE_TOO_LARGE),
    /** Other large batches have the memory that this one needs. The client may retry. */
    MEMORY_SHORT(ErrorCode.REQUEST_TIMED_OUT),
    /** This node cannot load the library of the batch's compression type, or of the topic's compression type. */
    CODEC_UNAVAILABLE(ErrorCode.UNSUPPORTED_COMPRESSION_TYPE),
    /** Malformed although the checksum is right. A retry is useless. */
    INVALID(ErrorCode.INVALID_RECORD),
    /** A timestamp out of the allowed range, or LogAppendTime from a producer. */
    BAD_TIMESTAMP(ErrorCode.INVALID_TIMESTAMP),
    /** An unknown compression type, or one that this version of Produce does not support. */
    BAD_COMPRESSION(ErrorCode.UNSUPPORTED_COMPRESSION_TYPE);

    private final ErrorCode errorCode;

    BatchError(ErrorCode errorCode) {
        this.errorCode = errorCode;
    }

    /** The error code for the response. */
    public ErrorCode errorCode() {
        return errorCode;
    }

    /** Whether the batch was rejected only because of this node's memory or libraries, and so may be valid. */
    public boolean isOfNode() {
        return this == EXCEEDS_HEAP || this == MEMORY_SHORT || this == CODEC_UNAVAILABLE;
    }
}
