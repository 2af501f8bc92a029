/**
 * The methods that rewritten code calls. Each {@link dev.seedlog.simjvm.hook.Hook} names its place in the JDK. A thread
 * without the {@link dev.seedlog.simjvm.hook.Baton} gets the JDK's own behavior.
 *
 * <p>The agent defines these classes in the bootstrap class loader, so they use nothing but the JDK.
 */
@NullMarked
package dev.seedlog.simjvm.hook;

import org.jspecify.annotations.NullMarked;
