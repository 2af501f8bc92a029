package dev.seedlog.quorum;

import dev.seedlog.metadata.MetadataDelta;
import dev.seedlog.metadata.MetadataImage;

/** Receives committed metadata. */
@FunctionalInterface
public interface MetadataListener {

    /**
     * Called when the committed metadata changes. Calls occur in commit order, and before the controller responds to
     * the requests that caused the change.
     *
     * @param image the new metadata
     * @param delta the changes since the previous call; on the first call, the changes from the empty image
     */
    void onMetadata(MetadataImage image, MetadataDelta delta);
}
