package dev.seedlog.real.network;

import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.Objects;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/** Translates the JDK's TLS exceptions into error messages that name the relevant setting. */
final class TlsErrors {

    private TlsErrors() {
    }

    /** Why a connection failed, in words about the peer. An unknown cause keeps the JDK's message. */
    static String explain(SSLException failure) {
        String text = String.valueOf(failure.getMessage());
        if (hasCause(failure, CertificateExpiredException.class)) {
            return "the peer's certificate has expired; renew it in the peer's ssl.keystore.location";
        }
        if (hasCause(failure, CertificateNotYetValidException.class)) {
            return "the peer's certificate is not valid yet; check the clocks, and the peer's ssl.keystore.location";
        }
        if (hasCause(failure, CertPathBuilderException.class) || isMissingTrustAnchor(failure)) {
            return "the peer's certificate is not trusted; ssl.truststore.location must have its certificate authority,"
                    + " and the peer must send any intermediate certificates";
        }
        if (hasAny(text, "No name matching", "No subject alternative")) {
            return "the peer's certificate is for another host; connect with a name listed in the certificate, or turn"
                    + " the check off with an empty ssl.endpoint.identification.algorithm";
        }
        if (hasAny(text, "Empty client certificate chain", "Empty certificate chain")) {
            return "the peer has no certificate from an authority in ssl.truststore.location, and ssl.client.auth"
                    + " requires one";
        }
        if (hasAny(text, "bad_certificate", "certificate_required", "certificate_unknown", "certificate_expired",
                "unknown_ca")) {
            return "the peer requires a valid certificate from an authority that it trusts; check"
                    + " ssl.keystore.location, and the peer's ssl.truststore.location";
        }
        if (hasAny(text, "nrecognized SSL message", "Unrecognized record version")) {
            return "the peer does not use TLS; a client's security.protocol must match the listener, and a load"
                    + " balancer must not send a PROXY protocol header";
        }
        if (hasAny(text, "protocol_version", "supported protocol versions", "is not enabled or supported")) {
            return "the two sides have no TLS version in common; check ssl.enabled.protocols";
        }
        if (hasAny(text, "no cipher suites in common", "handshake_failure")) {
            return "the two sides have no cipher suite or key type in common; check ssl.cipher.suites and"
                    + " ssl.keystore.location";
        }
        return text;
    }

    private static boolean hasAny(String text, String... parts) {
        return Stream.of(parts).anyMatch(text::contains);
    }

    private static boolean hasCause(Throwable failure, Class<? extends Exception> type) {
        return causes(failure).anyMatch(type::isInstance);
    }

    /** A trusted authority may have the name of the certificate's issuer, but another key. */
    private static boolean isMissingTrustAnchor(Throwable failure) {
        return causes(failure).anyMatch(cause -> cause instanceof CertPathValidatorException
                && hasAny(String.valueOf(cause.getMessage()), "trust anchors", "signature check failed"));
    }

    private static Stream<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause);
    }
}
