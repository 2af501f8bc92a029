/**
 * Object store implementations. {@link dev.seedlog.real.store.RealObjectStore} runs the requests of a shard on helper
 * threads, which call a {@link dev.seedlog.real.store.BlockingStore}. This package contains the directory-backed
 * implementation. S3 support is in the module {@code seedlog-s3}, which is loaded on first use.
 */
@NullMarked
package dev.seedlog.real.store;

import org.jspecify.annotations.NullMarked;
