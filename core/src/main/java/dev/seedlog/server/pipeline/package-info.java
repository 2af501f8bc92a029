/**
 * The path of a request from its frame to its handler ({@link dev.seedlog.server.pipeline.RequestPipeline}), and the
 * table of APIs that it depends on ({@link dev.seedlog.server.pipeline.ApiTable}).
 * {@link dev.seedlog.server.pipeline.RequestStages} lists the stages in order.
 * The rows stand with their handlers, in {@code server.partition} and its sibling packages.
 */
@NullMarked
package dev.seedlog.server.pipeline;

import org.jspecify.annotations.NullMarked;
