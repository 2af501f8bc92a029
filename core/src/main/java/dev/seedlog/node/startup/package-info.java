/**
 * The startup steps that nodes and offline tools share: checking limits, and opening directories, listeners and TLS key
 * stores.
 */
@NullMarked
package dev.seedlog.node.startup;

import org.jspecify.annotations.NullMarked;
