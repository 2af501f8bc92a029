/**
 * Changes ACLs, SCRAM credentials and delegation tokens.
 */
@NullMarked
package dev.seedlog.controller.security;

import org.jspecify.annotations.NullMarked;
