/**
 * Moves replicas for operators and by itself: balances, decommissions and changes of topics. The moves come from {@code
 * controller.plan}. Begin with {@link dev.seedlog.controller.balance.Balancer}.
 */
@NullMarked
package dev.seedlog.controller.balance;

import org.jspecify.annotations.NullMarked;
