/**
 * SASL mechanisms (RFC 4422) without their transport: the messages and keys of SCRAM, which clients and servers share,
 * and the client side of each mechanism, with which nodes log in to each other.
 */
@NullMarked
package dev.seedlog.wire.sasl;

import org.jspecify.annotations.NullMarked;
