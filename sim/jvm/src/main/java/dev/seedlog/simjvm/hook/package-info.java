/**
 * The hook methods that instrumented code calls. Each {@link dev.seedlog.simjvm.hook.Hook} annotation identifies the
 * JDK code to intercept. Threads that are not running under the cooperative scheduler (see
 * {@link dev.seedlog.simjvm.hook.ScheduledThread}) get the normal JDK behavior.
 *
 * <p>The agent defines these classes in the bootstrap class loader, so they can depend only on the JDK.
 */
@NullMarked
package dev.seedlog.simjvm.hook;

import org.jspecify.annotations.NullMarked;
