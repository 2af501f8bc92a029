package dev.seedlog.sim.workload.client;

import dev.seedlog.base.Uuid;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/**
 * Tracks the metadata quorum's voters and which voter, if any, has lost its disk. The voter set is exact, because only
 * one simulated operator changes it. Once a change has an unknown outcome, the voter set is treated as unknown for the
 * rest of the run. A voter may lose its disk only if the other voters are known to form a majority.
 */
public final class KnownVoters {

    private static final int FEWEST_TO_LOSE_ONE = 3;
    private static final int LEADER = -1;

    private final TreeSet<Integer> voters = new TreeSet<>();
    private final List<Uuid> goneDirectories = new ArrayList<>();
    private boolean started;
    private boolean certain = true;
    private int changes;
    private int lost = LEADER;
    private int losses;

    /** The quorum starts with one controller. */
    public void begin(int first) {
        voters.add(first);
        started = true;
    }

    /** A change was requested. Until the response, it may or may not be in effect. */
    public void asked() {
        changes++;
    }

    public void added(int id) {
        changes--;
        voters.add(id);
    }

    public void removed(int id) {
        changes--;
        voters.remove(id);
        replaced(id);
    }

    /** The voter without its disk was removed, although there was no response. */
    public void replaced(int id) {
        lost = lost == id ? LEADER : lost;
    }

    /** A change was not made, or its result is unknown. */
    public void failed(boolean known) {
        changes--;
        certain &= known;
    }

    /** The controller may remove a voter at any time from now on, because its broker is decommissioned. */
    public void forget() {
        certain = false;
    }

    /** Whether no pending request can change the voters. */
    public boolean isSettled() {
        return certain && changes == 0;
    }

    /** Whether a voter may lose its disk now. */
    public boolean canLose(int id) {
        return started && isSettled() && lost == LEADER && voters.contains(id) && voters.size() >= FEWEST_TO_LOSE_ONE;
    }

    /** A voter loses its disk. It must be replaced before any other change. */
    public void lose(int id) {
        lost = id;
        losses++;
    }

    /** The number of voters that have lost their disk. */
    public int losses() {
        return losses;
    }

    /** Whether a voter without its disk was not removed yet. */
    public boolean hasLost() {
        return lost != LEADER;
    }

    /** The voter that has lost its disk. */
    public int lost() {
        return lost;
    }

    /** A directory is lost. */
    public void gone(Uuid directory) {
        goneDirectories.add(directory);
    }

    /** Whether a directory is known to be lost, even if the leader still has it. */
    public boolean isGone(Uuid directory) {
        return goneDirectories.contains(directory);
    }

    /** Whether a change is pending. */
    public boolean isChanging() {
        return changes > 0;
    }
}
