/**
 * Shows a node to monitoring systems: over HTTP ({@link dev.seedlog.monitor.MonitorServer}) and by JMX ({@link
 * dev.seedlog.monitor.MetricsMBeanServerBuilder}). No report is made before a client asks.
 */
@NullMarked
package dev.seedlog.monitor;

import org.jspecify.annotations.NullMarked;
