/**
 * ACL-based authorization. Start reading at {@link dev.seedlog.server.security.StandardAuthorizer}, which follows the
 * same rules as the Kafka class of that name.
 */
@NullMarked
package dev.seedlog.server.security;

import org.jspecify.annotations.NullMarked;
