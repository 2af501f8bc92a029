/**
 * The Java agent that instruments the JDK and the application to call the simulator's hooks. Start with
 * {@link dev.seedlog.simjvm.agent.ClassRewriter}. The rewriters never compute stack map frames, so they never need to
 * load classes.
 */
@NullMarked
package dev.seedlog.simjvm.agent;

import org.jspecify.annotations.NullMarked;
