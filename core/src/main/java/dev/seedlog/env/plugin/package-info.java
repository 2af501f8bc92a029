/**
 * The interfaces to code that may block, and therefore never runs on a shard: users' Kafka plugins, and the JDK's
 * Kerberos implementation, which is treated as a built-in plugin. Start reading at
 * {@link dev.seedlog.env.plugin.Plugins}.
 */
@NullMarked
package dev.seedlog.env.plugin;

import org.jspecify.annotations.NullMarked;
