/**
 * Implements the cluster controller. Start with {@link dev.seedlog.controller.Controller}, which holds the metadata
 * image and runs the periodic tasks. Each API has a handler that takes a request and the latest image, and produces
 * metadata records and a response. The handlers are grouped by subject in {@code node}, {@code topic},
 * {@code partition}, {@code config} and {@code security}.
 */
@NullMarked
package dev.seedlog.controller;

import org.jspecify.annotations.NullMarked;
