/**
 * Fault rules, which make a test cluster fail, delay or count selected client requests. Start with {@link
 * dev.seedlog.sim.rule.Interception}.
 */
@NullMarked
package dev.seedlog.sim.rule;

import org.jspecify.annotations.NullMarked;
