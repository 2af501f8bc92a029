/**
 * The parts that all handlers share. A {@link dev.seedlog.controller.call.ControllerCall} is a request that brokers
 * forward and the controller decides. Its handler sees the {@link dev.seedlog.controller.call.ControllerState}.
 */
@NullMarked
package dev.seedlog.controller.call;

import org.jspecify.annotations.NullMarked;
