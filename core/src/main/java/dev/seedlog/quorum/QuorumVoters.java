package dev.seedlog.quorum;

import static java.util.Objects.requireNonNull;

import dev.seedlog.controller.call.Voters;
import dev.seedlog.quorum.raft.RaftDriver;
import dev.seedlog.raft.QuorumDescription;
import dev.seedlog.raft.RaftRequest;
import java.util.List;
import java.util.function.IntSupplier;

/** Gives the local controller a view of the voter set, and forwards voter removals to the Raft kernel. */
final class QuorumVoters implements Voters {
    private final RaftDriver driver;
    private final IntSupplier kraftVersion;

    QuorumVoters(RaftDriver driver, IntSupplier kraftVersion) {
        this.driver = driver;
        this.kraftVersion = kraftVersion;
    }

    @Override
    public List<Integer> ids() {
        return driver.voters().voters().stream().map(voter -> voter.key().id()).toList();
    }

    @Override
    public boolean isDynamic() {
        return kraftVersion.getAsInt() > 0;
    }

    @Override
    public List<Integer> lagging() {
        QuorumDescription quorum = driver.describe();
        if (quorum == null) {
            return ids();
        }
        long oldestNanos = driver.clock().nanoTime() - driver.settings().timeouts().fetchNanos();
        return quorum.voters().stream()
                .filter(voter -> voter.key().id() != quorum.leaderId()
                        && (voter.logEndOffset() < quorum.highWatermark() || voter.lastFetchNanos() < oldestNanos))
                .map(voter -> voter.key().id()).toList();
    }

    @Override
    public void remove(int nodeId) {
        RaftRequest removal = new RaftRequest.RemoveVoter(driver.settings().clusterId(),
                requireNonNull(driver.voters().voter(nodeId)).key());
        driver.later(() -> driver.handle(removal, (response, none) -> {
            // The response is not needed: the controller observes the outcome in the voter set.
        }));
    }
}
