/**
 * Runs Kerberos and users' Kafka plugins on bounded thread pools. Start reading at
 * {@link dev.seedlog.real.plugin.PluginHost}. Kerberos uses only the JDK. Other plugins need the module
 * {@code seedlog-plugins}, which is loaded on first use.
 */
@NullMarked
package dev.seedlog.real.plugin;

import org.jspecify.annotations.NullMarked;
