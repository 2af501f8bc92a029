package dev.seedlog.node.tool;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.Uuid;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.metadata.storage.DirectoryIds;
import dev.seedlog.raft.Endpoints;
import dev.seedlog.raft.ReplicaKey;
import dev.seedlog.raft.Voter;
import dev.seedlog.raft.VoterSet;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The initial voters of a dynamic quorum, as passed to the format command (KIP-853).
 *
 * @param isStandalone whether the node being formatted is the only voter
 * @param controllers the voters listed in {@code --initial-controllers}, if any
 */
public record InitialVoters(boolean isStandalone, List<Member> controllers) {

    /** The voters are static, or the node joins a running quorum: {@code --no-initial-controllers}. */
    public static final InitialVoters NONE = new InitialVoters(false, List.of());

    /** The node is the only voter, and others are added later: {@code --standalone}. */
    public static final InitialVoters STANDALONE = new InitialVoters(true, List.of());

    /**
     * An entry in {@code --initial-controllers}.
     *
     * @param key the node id, and the id to assign to the node's metadata directory
     * @param address the address of the node's first controller listener
     */
    public record Member(ReplicaKey key, HostPort address) {
    }

    /** Copies the controllers. */
    public InitialVoters {
        controllers = List.copyOf(controllers);
    }

    /**
     * Parses {@code --initial-controllers}: items of the form {@code ID@HOST:PORT:DIRECTORY_ID}, separated by commas.
     *
     * @throws ConfigException if an item is invalid, or an id occurs twice
     */
    public static InitialVoters parse(String text) {
        List<Member> controllers = new ArrayList<>();
        for (String item : text.strip().split(",")) {
            Member member = parseItem(item.strip());
            if (controllers.stream().anyMatch(other -> other.key().id() == member.key().id())) {
                throw new ConfigException("--initial-controllers: node " + member.key().id() + " occurs twice");
            }
            controllers.add(member);
        }
        if (controllers.isEmpty()) {
            throw new ConfigException("--initial-controllers: the list is empty");
        }
        return new InitialVoters(false, controllers);
    }

    private static Member parseItem(String item) {
        int at = item.indexOf('@');
        int colon = item.lastIndexOf(':');
        try {
            if (at > 0 && colon > at) {
                ReplicaKey key = new ReplicaKey(Integer.parseInt(item.substring(0, at)),
                        Uuid.parse(item.substring(colon + 1)));
                HostPort address = HostPort.parse(item.substring(at + 1, colon));
                if (key.isPresent() && !address.host().isEmpty() && !DirectoryIds.isReserved(key.directoryId())) {
                    return new Member(key, address);
                }
            }
        } catch (IllegalArgumentException e) {
            throw invalid(item);
        }
        throw invalid(item);
    }

    private static ConfigException invalid(String item) {
        return new ConfigException("--initial-controllers: '" + item + "' is not ID@HOST:PORT:DIRECTORY_ID;"
                + " 'seedlog random-uuid' prints a directory id");
    }

    /** The id for the metadata directory of a node; null if the node is not among the controllers. */
    @Nullable Uuid directoryId(int nodeId) {
        return controllers.stream().map(Member::key).filter(key -> key.id() == nodeId).map(ReplicaKey::directoryId)
                .findFirst().orElse(null);
    }

    /** Converts the controllers to a voter set, using the given listener name for their addresses. */
    VoterSet voterSet(String listener) {
        return new VoterSet(controllers.stream()
                .map(member -> Voter.of(member.key(), Endpoints.of(listener, member.address()))).toList());
    }
}
