/** The context, origin, reader and handler of requests. All packages that handle requests use it. */
@NullMarked
package dev.seedlog.request;

import org.jspecify.annotations.NullMarked;
