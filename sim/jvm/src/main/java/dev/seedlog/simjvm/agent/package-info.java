/**
 * The Java agent that connects the JDK and the application to the hooks. Begin with {@link
 * dev.seedlog.simjvm.agent.ClassRewriter}. No rewriter computes stack frames, so none of them loads a class.
 */
@NullMarked
package dev.seedlog.simjvm.agent;

import org.jspecify.annotations.NullMarked;
