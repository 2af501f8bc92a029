/**
 * The size sweep, which checks that one tenant cannot exhaust a node's memory or starve another tenant.
 *
 * <p>A {@code SizedInput} is something whose size a client chooses: a request field, a configuration value or a record
 * property. A {@code SizeTrial} stores many copies of one input at the largest accepted size, and then runs everything
 * that reads stored state. {@code ResourceUsage} measures the nodes throughout.
 */
package dev.seedlog.specs.broker.tenant;
