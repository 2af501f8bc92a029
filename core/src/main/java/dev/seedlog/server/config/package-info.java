/**
 * The effective configurations of brokers and topics: dynamic values in the metadata on top of the node's properties.
 */
@NullMarked
package dev.seedlog.server.config;

import org.jspecify.annotations.NullMarked;
