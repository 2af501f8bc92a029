/**
 * Types shared by all controller request handlers. A {@link dev.seedlog.controller.call.ControllerCall} describes a
 * request that brokers forward to the controller. Handlers access the controller through
 * {@link dev.seedlog.controller.call.ControllerState}.
 */
@NullMarked
package dev.seedlog.controller.call;

import org.jspecify.annotations.NullMarked;
