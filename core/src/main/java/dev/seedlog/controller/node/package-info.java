/**
 * Registers brokers and controllers, and fences brokers (KIP-631). Start with
 * {@link dev.seedlog.controller.node.BrokerHeartbeatHandler}.
 */
@NullMarked
package dev.seedlog.controller.node;

import org.jspecify.annotations.NullMarked;
