/**
 * The APIs that read or change cluster metadata, served by a node's control loop. Start reading at
 * {@link dev.seedlog.server.admin.AdminService}. {@code MetadataApis} registers the broker-only APIs,
 * {@link dev.seedlog.server.admin.AdminApis} registers the APIs that both brokers and controllers serve, and
 * {@link dev.seedlog.server.admin.QuorumApis} registers the APIs used between nodes.
 *
 * <p>The handlers in this package read the committed metadata image. Metadata changes are implemented in
 * {@code dev.seedlog.controller}.
 */
@NullMarked
package dev.seedlog.server.admin;

import org.jspecify.annotations.NullMarked;
