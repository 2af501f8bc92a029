/**
 * Server-side SASL authentication. {@link dev.seedlog.server.sasl.SaslListeners} holds each listener's settings, and a
 * {@link dev.seedlog.server.sasl.SaslExchange} processes the messages of one authentication attempt. The code that
 * delays and reports failed attempts is in {@code server.connection}.
 */
@NullMarked
package dev.seedlog.server.sasl;

import org.jspecify.annotations.NullMarked;
