/**
 * Handlers for the group and committed offset APIs, plus group and consumer lag metrics. Each request is served by the
 * shard that runs the group's coordinator. Start reading at {@link dev.seedlog.server.group.GroupService};
 * {@code GroupApis} registers the APIs.
 *
 * <p>The handlers only translate requests and responses. The group protocols are implemented in
 * {@code dev.seedlog.group}.
 */
@NullMarked
package dev.seedlog.server.group;

import org.jspecify.annotations.NullMarked;
