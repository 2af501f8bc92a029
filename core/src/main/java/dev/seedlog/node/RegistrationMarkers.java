package dev.seedlog.node;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Uuid;
import dev.seedlog.log.directory.LogDirectory;
import dev.seedlog.metadata.BrokerImage;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Records in each online log directory that this process is about to register, so that the next startup can detect data
 * loss. {@link BrokerLifecycle} sends the registration afterwards.
 *
 * <p>A crash between the steps is safe because of their order. Marking a directory that the current registration does
 * not list erases the evidence of its previous owner. By then, the registered directories record whether data was lost.
 */
final class RegistrationMarkers {

    /** The steps, in order. Each step starts when the previous step's markers are durable. */
    private enum Step {
        MARKING_REGISTERED_DIRECTORIES, MARKING_OTHER_DIRECTORIES, DONE
    }

    private final List<LogDirectory> registeredDirectories = new ArrayList<>();
    private final List<LogDirectory> otherDirectories = new ArrayList<>();
    private final Uuid incarnationId;
    /** The incarnation id of the current registration if no data was lost since then; otherwise null. */
    private final @Nullable Uuid intactSince;
    private final boolean acksFlushed;
    private final Runnable onDone;

    /**
     * @param registered the current registration in the metadata
     * @param acksFlushed whether all acknowledged records are flushed from now on
     * @param onDone called when the broker may register
     */
    RegistrationMarkers(BrokerRegistration registration, List<LogDirectory> directories,
            @Nullable BrokerImage registered, Uuid incarnationId, boolean acksFlushed, Runnable onDone) {
        this.incarnationId = incarnationId;
        this.intactSince = registration.hasLostNothing() ? requireNonNull(registered).incarnationId() : null;
        this.acksFlushed = acksFlushed;
        this.onDone = onDone;
        for (LogDirectory directory : directories) {
            if (directory.health().isOnline()) {
                boolean isListed = registered != null && registered.hasOnlineDirectory(directory.requireDirectoryId());
                (isListed ? registeredDirectories : otherDirectories).add(directory);
            }
        }
    }

    void write() {
        advance(Step.MARKING_REGISTERED_DIRECTORIES);
    }

    private void advance(Step step) {
        switch (step) {
            case MARKING_REGISTERED_DIRECTORIES -> mark(registeredDirectories, Step.MARKING_OTHER_DIRECTORIES);
            case MARKING_OTHER_DIRECTORIES -> mark(otherDirectories, Step.DONE);
            case DONE -> onDone.run();
        }
    }

    /** Removes each directory from {@code pending} when its marker is durable or the directory has failed. */
    private void mark(List<LogDirectory> pending, Step next) {
        if (pending.isEmpty()) {
            advance(next);
        }
        for (LogDirectory directory : List.copyOf(pending)) {
            directory.beginRun(incarnationId, intactSince, acksFlushed, () -> {
                pending.remove(directory);
                if (pending.isEmpty()) {
                    advance(next);
                }
            });
        }
    }
}
