/**
 * The controller. Each API has a handler class that turns a request and the latest image into records and a response.
 * The handlers are in the packages of their subjects: {@code node}, {@code topic}, {@code partition}, {@code config}
 * and {@code security}. Begin with {@link dev.seedlog.controller.Controller}, which has the image and the timers.
 */
@NullMarked
package dev.seedlog.controller;

import org.jspecify.annotations.NullMarked;
