/**
 * Types shared by all packages that handle requests: the request context, the connection or shard that a request came
 * from, and the interfaces for decoding and handling requests.
 */
@NullMarked
package dev.seedlog.request;

import org.jspecify.annotations.NullMarked;
