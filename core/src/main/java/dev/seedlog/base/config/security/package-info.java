/** Parses the TLS, SASL and OAuth settings of a listener or a client. */
@NullMarked
package dev.seedlog.base.config.security;

import org.jspecify.annotations.NullMarked;
