/**
 * Assembles a node's complete configuration, and validates the rules that involve several settings. Start with
 * {@code NodeConfig}.
 */
@NullMarked
package dev.seedlog.base.config.node;

import org.jspecify.annotations.NullMarked;
