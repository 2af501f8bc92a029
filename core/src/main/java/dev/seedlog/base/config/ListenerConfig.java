package dev.seedlog.base.config;

import dev.seedlog.base.HostPort;
import org.jspecify.annotations.Nullable;

/**
 * A listener of this node.
 *
 * @param name the name in upper case
 * @param bind the address to bind; an empty host means all interfaces, port 0 any free port
 * @param advertised the address for clients; null if the listener is not advertised. An empty host stands for the local
 *     host name, port 0 for the bound port
 * @param protocol the security protocol
 * @param controller whether it is a controller listener
 */
public record ListenerConfig(String name, HostPort bind, @Nullable HostPort advertised, SecurityProtocol protocol,
        boolean controller) {
}
