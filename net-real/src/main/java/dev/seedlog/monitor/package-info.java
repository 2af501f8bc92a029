/**
 * Shows a node to monitoring systems: over HTTP ({@link dev.seedlog.monitor.MonitorServer}) and by JMX ({@link
 * dev.seedlog.monitor.MetricsMBeanServerBuilder}). Nothing of it is loaded before it is used.
 */
@NullMarked
package dev.seedlog.monitor;

import org.jspecify.annotations.NullMarked;
