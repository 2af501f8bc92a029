/**
 * The request pipeline, which takes a request from its raw frame to its handler
 * ({@link dev.seedlog.server.pipeline.RequestPipeline}), and the API registry that drives the pipeline
 * ({@link dev.seedlog.server.pipeline.ApiTable}). {@link dev.seedlog.server.pipeline.RequestStages} lists the stages in
 * order. Each API is registered next to its handler, in {@code server.partition} and its sibling packages.
 */
@NullMarked
package dev.seedlog.server.pipeline;

import org.jspecify.annotations.NullMarked;
