/**
 * The server side of SASL: how the clients of a listener prove their identity. {@link
 * dev.seedlog.server.sasl.SaslListeners} has the settings of each listener, a {@link
 * dev.seedlog.server.sasl.SaslExchange} the messages of one login. The connection, which delays and reports failures,
 * is in {@code server.connection}.
 */
@NullMarked
package dev.seedlog.server.sasl;

import org.jspecify.annotations.NullMarked;
