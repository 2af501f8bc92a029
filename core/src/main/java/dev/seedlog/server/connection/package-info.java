/**
 * Client connection handling: request framing, authentication and response ordering. Start reading at
 * {@link dev.seedlog.server.connection.ClientConnection}.
 */
@NullMarked
package dev.seedlog.server.connection;

import org.jspecify.annotations.NullMarked;
