/**
 * Permissions as values: access to a client's data takes a {@link dev.seedlog.request.grant.Grant}. Begin with {@link
 * dev.seedlog.request.grant.Grants}. The rules of ACLs are in {@code server.security}.
 */
@NullMarked
package dev.seedlog.request.grant;

import org.jspecify.annotations.NullMarked;
