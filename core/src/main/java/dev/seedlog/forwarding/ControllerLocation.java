package dev.seedlog.forwarding;

import dev.seedlog.base.HostPort;
import dev.seedlog.metadata.MetadataImage;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The location of the active controller, which is the leader of the metadata quorum. */
public interface ControllerLocation {

    /** The active controller, if it is on this node. */
    Optional<ControllerGateway> localController();

    /** The address of the active controller on another node. */
    @Nullable HostPort remoteAddress();

    /** The node id of the active controller; negative if it is unknown. */
    int leaderId();

    String clusterId();

    /** The committed metadata of this node, by which it authorizes its clients. */
    MetadataImage image();
}
