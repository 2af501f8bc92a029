package dev.seedlog.node.tool;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The options of {@link RecoverProgram}.
 *
 * @param sources directories that contain metadata log copies from other nodes
 * @param chosen the directory whose metadata log copy is used, even if another copy is newer
 * @param execute whether files are changed; otherwise the plan is only shown
 */
public record RecoverOptions(List<String> sources, @Nullable String chosen, boolean execute) {

    /** Copies the list. */
    public RecoverOptions {
        sources = List.copyOf(sources);
    }
}
