/**
 * Object stores. {@link dev.seedlog.real.store.RealObjectStore} runs the requests of a shard on helper threads, which
 * call a {@link dev.seedlog.real.store.BlockingStore}. The store in a directory is here. S3 is in the module
 * {@code seedlog-s3}, which is loaded by the first request for it.
 */
@NullMarked
package dev.seedlog.real.store;

import org.jspecify.annotations.NullMarked;
