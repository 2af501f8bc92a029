package dev.seedlog.raft;

/** Record batches or a snapshot chunk, which the Raft kernel passes along without reading. */
public interface RecordsPayload {

    int sizeBytes();
}
