/**
 * Client connections: frames, logins and the order of responses. Begin with
 * {@link dev.seedlog.server.connection.ClientConnection}.
 */
@NullMarked
package dev.seedlog.server.connection;

import org.jspecify.annotations.NullMarked;
