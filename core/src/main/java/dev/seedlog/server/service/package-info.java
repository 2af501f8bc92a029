/**
 * Code shared by {@code server.partition}, {@code server.group}, {@code server.txn} and {@code server.admin}. Each of
 * those packages provides a {@link dev.seedlog.server.service.BrokerService} that runs on a
 * {@link dev.seedlog.server.service.BrokerShard}. Start reading with these two interfaces.
 *
 * <p>Splitters divide a request across shards. Filters reject or hide the resources that a client may not access;
 * {@link dev.seedlog.server.service.ItemFilter} does this for most APIs that have no splitter.
 *
 * <p>The ApiVersions and SASL handlers are also in this package, because every listener serves them.
 */
@NullMarked
package dev.seedlog.server.service;

import org.jspecify.annotations.NullMarked;
