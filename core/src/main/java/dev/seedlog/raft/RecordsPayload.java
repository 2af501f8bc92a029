package dev.seedlog.raft;

/** Opaque bytes for the kernel: record batches or a part of a snapshot. */
public interface RecordsPayload {

    int sizeBytes();
}
