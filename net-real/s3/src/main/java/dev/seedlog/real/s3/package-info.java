/**
 * The object store for {@code s3://} locations. Only this package uses the AWS SDK. {@code SdkS3Provider} configures
 * the SDK, {@code S3Store} sends the requests, and {@code S3Errors} explains request failures. Threads and timeouts are
 * handled in {@code dev.seedlog.real.store}.
 */
@NullMarked
package dev.seedlog.real.s3;

import org.jspecify.annotations.NullMarked;
