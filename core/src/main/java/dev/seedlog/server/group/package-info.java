/**
 * The APIs of consumer groups and their committed offsets, and the metrics of groups and their lag. The shard of the
 * group's coordinator serves them.
 * Begin with {@link dev.seedlog.server.group.GroupService}; {@code GroupApis} has its rows.
 *
 * <p>A handler converts requests and responses. The group protocol is in {@code dev.seedlog.group}.
 */
@NullMarked
package dev.seedlog.server.group;

import org.jspecify.annotations.NullMarked;
