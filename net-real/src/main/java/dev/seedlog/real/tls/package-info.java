/**
 * TLS key and certificate management. Reads key stores, trust stores and PEM files, reloads them when they change, and
 * creates {@code SSLEngine} instances. Start with {@link dev.seedlog.real.tls.TlsContext}.
 */
@NullMarked
package dev.seedlog.real.tls;

import org.jspecify.annotations.NullMarked;
