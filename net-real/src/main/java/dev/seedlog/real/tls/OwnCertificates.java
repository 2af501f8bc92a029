package dev.seedlog.real.tls;

import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The certificates in a key store. When a certificate is replaced at runtime, the new certificate must have the same
 * names, because clients and ACLs depend on those names. The configuration can disable this check.
 *
 * @param certificates the certificates of all private keys, in key store order
 * @param validities the validity periods of those certificates and of their chains
 */
record OwnCertificates(List<X509Certificate> certificates, List<CertificateValidity> validities) {

    /**
     * Reads the certificates from a key store, which may be null.
     *
     * @throws GeneralSecurityException if the key store has no private key
     */
    static OwnCertificates of(@Nullable KeyStore store) throws GeneralSecurityException {
        List<X509Certificate> found = new ArrayList<>();
        List<CertificateValidity> validities = new ArrayList<>();
        if (store != null) {
            for (String alias : Collections.list(store.aliases())) {
                if (store.isKeyEntry(alias) && store.getCertificate(alias) instanceof X509Certificate certificate) {
                    found.add(certificate);
                    Stream.of(store.getCertificateChain(alias))
                            .forEach(each -> validities.add(CertificateValidity.of((X509Certificate) each)));
                }
            }
            if (found.isEmpty()) {
                throw new GeneralSecurityException("there is no private key with a certificate");
            }
        }
        return new OwnCertificates(List.copyOf(found), List.copyOf(validities));
    }

    /** Rejects certificates that may not replace these. */
    void requireReplaceableBy(OwnCertificates others, boolean mayChangeDn, boolean mayChangeSans)
            throws GeneralSecurityException {
        if (others.certificates.size() != certificates.size()) {
            throw new GeneralSecurityException("the old key store has " + certificates.size()
                    + " private keys, the new one " + others.certificates.size());
        }
        for (int i = 0; i < certificates.size(); i++) {
            X509Certificate old = certificates.get(i);
            X509Certificate replacing = others.certificates.get(i);
            if (!mayChangeDn && !old.getSubjectX500Principal().equals(replacing.getSubjectX500Principal())) {
                throw new GeneralSecurityException("the distinguished name changes from '"
                        + old.getSubjectX500Principal() + "' to '" + replacing.getSubjectX500Principal()
                        + "'; ssl.allow.dn.changes=true allows that");
            }
            if (!mayChangeSans && !alternativeNames(replacing).containsAll(alternativeNames(old))) {
                throw new GeneralSecurityException("the subject alternative names " + alternativeNames(replacing)
                        + " are missing some of " + alternativeNames(old) + "; ssl.allow.san.changes=true allows that");
            }
        }
    }

    private static Set<String> alternativeNames(X509Certificate certificate) throws GeneralSecurityException {
        Set<String> names = new TreeSet<>();
        Collection<List<?>> all = certificate.getSubjectAlternativeNames();
        if (all != null) {
            all.forEach(name -> names.add(String.valueOf(name.get(1))));
        }
        return names;
    }

    @Override
    public String toString() {
        return String.join(", ", certificates.stream().map(each -> "'" + each.getSubjectX500Principal()
                + "' valid until " + each.getNotAfter().toInstant()).toList());
    }
}
