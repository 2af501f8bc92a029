package dev.seedlog.real.tls;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.config.security.TlsConfig;
import dev.seedlog.metric.MetricName;
import dev.seedlog.metric.MetricReport;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Holds a listener's keys and certificates, which can be replaced at any time. Thread-safe. */
public final class TlsContext {

    private static final Logger LOG = LoggerFactory.getLogger(TlsContext.class);
    private static final Duration EXPIRY_WARNING_INTERVAL = Duration.ofHours(1);

    private final String name;
    private volatile LoadedTls loaded;
    /** The last failure to load changed files, so that it is logged once. */
    private @Nullable String lastFailure;
    private Instant nextExpiryWarning = Instant.MIN;

    /** Loads the keys and certificates of {@code name} for the first time. */
    TlsContext(String name, TlsConfig config) throws GeneralSecurityException, IOException {
        this.name = name;
        LoadedTls first = LoadedTls.load(config);
        // As in Kafka, controllers are not tried: a node need not trust its own certificate to reach them.
        if (config.peers() == TlsConfig.Peers.BROKERS) {
            requireConnection(first, first, "brokers that have this key store and trust store");
        }
        take(first);
    }

    /** Loads keys and certificates for the JDK's own client of https. */
    public static SSLSocketFactory socketFactory(TlsConfig config) throws GeneralSecurityException, IOException {
        return LoadedTls.load(config).context().getSocketFactory();
    }

    /** An engine for an accepted connection. */
    public SSLEngine serverEngine() {
        LoadedTls now = loaded;
        return now.engine(now.context().createSSLEngine(), false);
    }

    /** An engine for a connection to another node. */
    public SSLEngine clientEngine(HostPort peer) {
        LoadedTls now = loaded;
        return now.engine(now.context().createSSLEngine(peer.host(), peer.port()), true);
    }

    /** The own certificates that new connections get. */
    List<X509Certificate> ownCertificates() {
        return loaded.own().certificates();
    }

    /** Uses another configuration for new connections. If it cannot be loaded, nothing changes. */
    synchronized void replace(TlsConfig config) throws GeneralSecurityException, IOException {
        take(load(config));
    }

    /** Loads a configuration that may replace the current one, without using it. */
    LoadedTls load(TlsConfig config) throws GeneralSecurityException, IOException {
        LoadedTls next = LoadedTls.load(config);
        loaded.own().requireReplaceableBy(next.own(), config.mayChangeDn(), config.mayChangeSans());
        if (config.peers() != TlsConfig.Peers.NONE && canConnect(loaded)) {
            String nodes = "nodes with the old and the new configuration";
            requireConnection(next, loaded, nodes);
            requireConnection(loaded, next, nodes);
        }
        return next;
    }

    /** Whether nodes with these certificates can connect to each other, which ends when they expire. */
    private static boolean canConnect(LoadedTls tls) {
        try {
            TrialHandshake.run(tls, tls);
            return true;
        } catch (SSLException e) {
            return false;
        }
    }

    private static void requireConnection(LoadedTls client, LoadedTls server, String nodes) throws IOException {
        try {
            TrialHandshake.run(client, server);
        } catch (SSLException e) {
            throw new IOException(nodes + " cannot connect to each other: " + e.getMessage(), e);
        }
    }

    /** Loads the files again if their content has changed. If that fails, the old content stays in use. */
    synchronized void reloadIfChanged() {
        try {
            if (!loaded.isCurrent()) {
                replace(loaded.config());
            }
            lastFailure = null;
        } catch (GeneralSecurityException | IOException | RuntimeException e) {
            if (!String.valueOf(e.getMessage()).equals(lastFailure)) {
                lastFailure = String.valueOf(e.getMessage());
                LOG.error("Failed to reload the keys and certificates of listener {}; keeping the previous ones: {}",
                        name, lastFailure);
            }
        }
    }

    private synchronized void take(LoadedTls next) {
        loaded = next;
        if (!next.own().certificates().isEmpty()) {
            LOG.info("Listener {} uses the certificate {}", name, next.own());
        }
        nextExpiryWarning = Instant.MIN;
        warnOfExpiry(Instant.now());
    }

    /** Logs a warning, at most once an hour, if a certificate expires soon or has expired. */
    synchronized void warnOfExpiry(Instant now) {
        if (now.isBefore(nextExpiryWarning)) {
            return;
        }
        for (CertificateValidity validity : loaded.own().validities()) {
            if (validity.isRenewalDue(now)) {
                nextExpiryWarning = now.plus(EXPIRY_WARNING_INTERVAL);
                LOG.warn("Listener {}: the certificate '{}' {} at {}. Renew it, because new connections fail after"
                        + " that time.", name, validity.subject(), now.isAfter(validity.end()) ? "expired" : "expires",
                        validity.end());
            }
        }
    }

    /** Whether every leaf certificate has expired. Clients may not need an expired CA certificate or another key. */
    boolean hasExpired(Instant now) {
        List<X509Certificate> leaves = loaded.own().certificates();
        return !leaves.isEmpty() && leaves.stream().allMatch(leaf -> now.isAfter(leaf.getNotAfter().toInstant()));
    }

    void report(MetricReport report, Instant now) {
        List<CertificateValidity> validities = loaded.own().validities();
        validities.stream().map(CertificateValidity::end).min(Comparator.naturalOrder()).ifPresent(end -> {
            report.gauge(metric("RemainingSeconds"), Duration.between(now, end).toSeconds());
            report.gauge(metric("RenewalDue"), validities.stream().anyMatch(each -> each.isRenewalDue(now)) ? 1 : 0);
        });
    }

    private MetricName metric(String metricName) {
        return MetricName.of("kafka.server", "Certificate", metricName, "listener", name);
    }
}
