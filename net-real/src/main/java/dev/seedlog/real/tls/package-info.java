/**
 * The keys and certificates of TLS: reads stores and PEM files, loads them again when they change, and makes the JDK's
 * engines. Begin with {@link dev.seedlog.real.tls.TlsContext}.
 */
@NullMarked
package dev.seedlog.real.tls;

import org.jspecify.annotations.NullMarked;
