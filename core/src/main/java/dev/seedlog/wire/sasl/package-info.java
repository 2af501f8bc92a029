/**
 * SASL mechanisms (RFC 4422). Contains the SCRAM message format and key derivation, which both clients and servers use,
 * and the client side of each mechanism, which nodes use to authenticate to each other.
 */
@NullMarked
package dev.seedlog.wire.sasl;

import org.jspecify.annotations.NullMarked;
