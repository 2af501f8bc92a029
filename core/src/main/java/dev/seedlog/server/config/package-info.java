/**
 * Resolves the effective broker and topic configurations by layering dynamic configs from the cluster metadata over the
 * node's static properties.
 */
@NullMarked
package dev.seedlog.server.config;

import org.jspecify.annotations.NullMarked;
