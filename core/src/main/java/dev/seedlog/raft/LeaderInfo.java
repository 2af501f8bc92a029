package dev.seedlog.raft;

/**
 * The epoch and leader reported in a Raft response.
 *
 * @param epoch the latest epoch that the sender knows
 * @param leaderId the leader in that epoch, or -1
 * @param endpoints the leader's address, if the sender knows it and the response version has a field for it
 */
public record LeaderInfo(int epoch, int leaderId, Endpoints endpoints) {
}
