/**
 * Exposes a node's metrics and health to monitoring systems over HTTP ({@link dev.seedlog.monitor.MonitorServer}) and
 * through JMX ({@link dev.seedlog.monitor.MetricsMBeanServerBuilder}). Reports are built only on demand.
 */
@NullMarked
package dev.seedlog.monitor;

import org.jspecify.annotations.NullMarked;
