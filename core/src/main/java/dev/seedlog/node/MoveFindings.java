package dev.seedlog.node;

import dev.seedlog.base.config.ConfigException;
import dev.seedlog.env.DiskException;
import dev.seedlog.env.NetworkException;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.metadata.MetadataReplayException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The results of a {@link MoveCheck}. Each is a text with its remedy, and is listed once. */
public final class MoveFindings {

    /** The weight of a finding. */
    public enum Kind {
        /** The other software would not start, or would not be safe. */
        OBSTACLE,
        /** The node would behave differently. */
        CHANGE,
        /** The check could not see this. */
        NOT_CHECKED
    }

    private final Map<String, Kind> kinds = new LinkedHashMap<>();

    /** No findings. */
    public MoveFindings() {
    }

    /** Adds a finding. */
    public void add(Kind kind, String text) {
        kinds.putIfAbsent(text, kind);
    }

    /** The findings of a kind, in the order in which they were made. */
    public List<String> of(Kind kind) {
        return kinds.keySet().stream().filter(text -> kinds.get(text) == kind).toList();
    }

    /** Runs a step of a node's start, and adds its errors as findings. Returns whether it had none. */
    public boolean attempt(Kind kind, Runnable step) {
        try {
            step.run();
            return true;
        } catch (ConfigException e) {
            e.problems().forEach(problem -> add(kind, problem));
        } catch (IllegalStateException | NetworkException | CorruptFileException | DiskException
                | MetadataReplayException e) {
            add(kind, String.valueOf(e.getMessage()));
        }
        return false;
    }
}
