package dev.seedlog.real.tls;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;

/** The validity period of a certificate. */
record CertificateValidity(String subject, Instant start, Instant end) {

    private static final Duration MAX_NOTICE = Duration.ofDays(14);
    /** Short-lived certificates are usually renewed when a third of their lifetime remains, which is before this. */
    private static final int NOTICE_PART = 5;

    static CertificateValidity of(X509Certificate certificate) {
        return new CertificateValidity(certificate.getSubjectX500Principal().toString(),
                certificate.getNotBefore().toInstant(), certificate.getNotAfter().toInstant());
    }

    /** Whether the certificate has expired, or is within both the last 14 days and the last fifth of its lifetime. */
    boolean isRenewalDue(Instant now) {
        return now.plus(MAX_NOTICE).isAfter(end)
                && now.plus(Duration.between(start, end).dividedBy(NOTICE_PART)).isAfter(end);
    }
}
