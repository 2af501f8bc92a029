/**
 * The code that {@code server.partition}, {@code server.group}, {@code server.txn} and {@code server.admin} share.
 * Each of them has one {@link dev.seedlog.server.service.BrokerService}, which runs on a
 * {@link dev.seedlog.server.service.BrokerShard}; begin there.
 *
 * <p>Splitters divide a request over shards. Filters reject or hide the resources that a client may not access;
 * {@link dev.seedlog.server.service.ItemFilter} does this for most APIs without a splitter.
 *
 * <p>ApiVersions and the SASL APIs are here as well, because every listener serves them.
 */
@NullMarked
package dev.seedlog.server.service;

import org.jspecify.annotations.NullMarked;
