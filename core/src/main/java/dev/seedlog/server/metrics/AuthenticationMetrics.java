package dev.seedlog.server.metrics;

import dev.seedlog.metric.Meter;
import dev.seedlog.metric.MetricName;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.metric.RecentValues;
import java.util.function.LongSupplier;

/**
 * SASL and TLS authentication metrics for a listener. Re-authentications on an existing connection (KIP-368) are
 * counted separately.
 */
public final class AuthenticationMetrics {

    private static final double NANOS_PER_MS = 1e6;

    private final Meter successful;
    private final Meter failed;
    private final Meter successfulAgain;
    private final Meter failedAgain;
    private final RecentValues latenciesMs;
    private long oldClients;

    AuthenticationMetrics(LongSupplier nanoTime) {
        this.successful = new Meter("logins", nanoTime);
        this.failed = new Meter("logins", nanoTime);
        this.successfulAgain = new Meter("logins", nanoTime);
        this.failedAgain = new Meter("logins", nanoTime);
        this.latenciesMs = new RecentValues(nanoTime);
    }

    /** Records a successful authentication. */
    public void succeeded() {
        successful.mark();
    }

    /** Records a successful authentication by a client that does not support re-authentication. */
    public void succeededWithOldVersion() {
        successful.mark();
        oldClients++;
    }

    /** Records a successful re-authentication and its latency. */
    public void succeededAgain(long nanos) {
        successfulAgain.mark();
        latenciesMs.add(nanos / NANOS_PER_MS);
    }

    /**
     * Records a failed authentication.
     *
     * @param isAuthenticated whether this was a re-authentication
     */
    public void failed(boolean isAuthenticated) {
        (isAuthenticated ? failedAgain : failed).mark();
    }

    void report(MetricReport report, MetricName bean) {
        report.rateAndTotal(bean, "successful-authentication", successful);
        report.gauge(bean.named("successful-authentication-no-reauth-total"), oldClients);
        report.rateAndTotal(bean, "failed-authentication", failed);
        report.rateAndTotal(bean, "successful-reauthentication", successfulAgain);
        report.rateAndTotal(bean, "failed-reauthentication", failedAgain);
        latenciesMs.report(report, bean, "reauthentication-latency");
    }
}
