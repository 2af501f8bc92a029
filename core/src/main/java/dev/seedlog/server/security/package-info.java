/**
 * Access control lists. Begin with {@link dev.seedlog.server.security.StandardAuthorizer}, which has the rules of
 * Kafka's class of this name.
 */
@NullMarked
package dev.seedlog.server.security;

import org.jspecify.annotations.NullMarked;
