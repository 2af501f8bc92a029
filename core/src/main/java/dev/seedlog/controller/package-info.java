/**
 * The controller. Each API has a handler class that turns a request and the latest image into records and a response.
 * Its {@link dev.seedlog.controller.ControllerCall} is what brokers forward and the controller decides. Begin with
 * {@link dev.seedlog.controller.Controller}, which has the image and the broker sessions.
 */
@NullMarked
package dev.seedlog.controller;

import org.jspecify.annotations.NullMarked;
