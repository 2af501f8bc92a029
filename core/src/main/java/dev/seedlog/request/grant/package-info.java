/**
 * Represents authorization results as objects. Code that accesses data on behalf of a client must present a
 * {@link dev.seedlog.request.grant.Grant}. Start reading at {@link dev.seedlog.request.grant.Grants}. ACL evaluation is
 * in {@code server.security}.
 */
@NullMarked
package dev.seedlog.request.grant;

import org.jspecify.annotations.NullMarked;
