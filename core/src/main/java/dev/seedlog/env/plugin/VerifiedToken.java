package dev.seedlog.env.plugin;

import java.util.List;

/**
 * An OAuth token whose signature, issuer, audience and validity period the node has verified.
 *
 * @param value the JSON Web Token as the client sent it, with all claims; a secret
 * @param user the name of the user
 * @param scopes the values of the claim that {@code sasl.oauthbearer.scope.claim.name} names
 * @param issuedAtMillis the wall-clock time at which the token was issued
 * @param expiresAtMillis the wall-clock time at which the token expires
 */
public record VerifiedToken(String value, String user, List<String> scopes, long issuedAtMillis, long expiresAtMillis) {

    /** Hides the value. */
    @Override
    public String toString() {
        return "token of " + user;
    }
}
