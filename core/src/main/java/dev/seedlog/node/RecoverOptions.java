package dev.seedlog.node;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The options of {@link RecoverProgram}.
 *
 * @param sources directories with copies of the metadata log of other nodes
 * @param chosen the directory whose copy is used even if it is not the newest
 * @param execute whether files are changed; otherwise the plan is only shown
 */
public record RecoverOptions(List<String> sources, @Nullable String chosen, boolean execute) {

    /** Copies the list. */
    public RecoverOptions {
        sources = List.copyOf(sources);
    }
}
