package dev.seedlog.node.migration;

import dev.seedlog.base.config.ConfigException;
import dev.seedlog.env.DiskException;
import dev.seedlog.env.NetworkException;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.metadata.MetadataReplayException;
import dev.seedlog.metadata.feature.UnsupportedFeatureException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Collects the results of a migration check ({@link MigrationCheck}). Each finding is a message that describes a
 * problem and how to fix it. Duplicate messages are dropped.
 */
public final class MigrationFindings {

    /** The severity of a finding. */
    public enum Kind {
        /** The node would fail to start, or would be unsafe, after the migration. */
        OBSTACLE,
        /** The node would behave differently. */
        CHANGE,
        /** The check could not verify this item. */
        NOT_CHECKED
    }

    private final Map<String, Kind> kinds = new LinkedHashMap<>();

    /** Creates an empty set of findings. */
    public MigrationFindings() {
    }

    /** Adds a finding. */
    public void add(Kind kind, String text) {
        kinds.putIfAbsent(text, kind);
    }

    /** The findings of a kind, in the order in which they were made. */
    public List<String> of(Kind kind) {
        return kinds.keySet().stream().filter(text -> kinds.get(text) == kind).toList();
    }

    /** Runs one of the node's startup checks and records any errors as findings. Returns true if the check passed. */
    public boolean attempt(Kind kind, Runnable step) {
        try {
            step.run();
            return true;
        } catch (ConfigException e) {
            e.problems().forEach(problem -> add(kind, problem));
        } catch (IllegalStateException | NetworkException | CorruptFileException | DiskException
                | MetadataReplayException | UnsupportedFeatureException e) {
            add(kind, String.valueOf(e.getMessage()));
        }
        return false;
    }
}
