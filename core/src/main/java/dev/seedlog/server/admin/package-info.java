/**
 * The APIs that read or change the metadata of the cluster. The first shard of a node serves them. Begin with
 * {@link dev.seedlog.server.admin.AdminService}. {@code MetadataApis} has the rows of brokers,
 * {@link dev.seedlog.server.admin.AdminApis} those of brokers and controllers, and
 * {@link dev.seedlog.server.admin.QuorumApis} those between nodes.
 *
 * <p>The handlers here read the committed image. Changes are decided in {@code dev.seedlog.controller}.
 */
@NullMarked
package dev.seedlog.server.admin;

import org.jspecify.annotations.NullMarked;
