package dev.seedlog.metric;

import org.HdrHistogram.IntCountsHistogram;

/** The value of a metric in a report. Values from different shards can be merged into a node-wide value. */
public sealed interface MetricValue {

    /** The value of a node whose shards have this one and {@code other}. */
    MetricValue plus(MetricValue other);

    /** How the gauge values of several shards are merged. */
    enum Merge {
        /** They are added. */
        SUM,
        /** The largest is taken. */
        MAX,
        /** The average is taken. */
        AVERAGE
    }

    /**
     * A number that goes up and down.
     *
     * @param total the sum or the maximum
     * @param count the number of values in an average, otherwise 1
     */
    record Gauge(Number total, Merge merge, long count) implements MetricValue {

        /** The number. */
        public Number value() {
            return merge == Merge.AVERAGE ? (Number) (total.doubleValue() / Math.max(1, count)) : total;
        }

        @Override
        public MetricValue plus(MetricValue other) {
            Gauge more = (Gauge) other;
            return switch (merge) {
                case SUM -> new Gauge(sum(total, more.total), merge, 1);
                case MAX -> total.doubleValue() >= more.total.doubleValue() ? this : more;
                case AVERAGE -> new Gauge(sum(total, more.total), merge, count + more.count);
            };
        }

        private static Number sum(Number one, Number other) {
            if (one instanceof Long && other instanceof Long) {
                return one.longValue() + other.longValue();
            }
            return one.doubleValue() + other.doubleValue();
        }
    }

    /** A string value, which is the same on all shards. */
    record Text(String value) implements MetricValue {
        @Override
        public MetricValue plus(MetricValue other) {
            return this;
        }
    }

    /**
     * A number of events, with their rates per second.
     *
     * @param event what is counted, in the plural
     * @param mean the rate since the start
     */
    record Rate(String event, long count, double mean, double oneMinute, double fiveMinutes, double fifteenMinutes)
            implements MetricValue {
        @Override
        public MetricValue plus(MetricValue other) {
            Rate more = (Rate) other;
            return new Rate(event, count + more.count, mean + more.mean, oneMinute + more.oneMinute,
                    fiveMinutes + more.fiveMinutes, fifteenMinutes + more.fifteenMinutes);
        }
    }

    /** How often something is done, and how long it takes. */
    record Timing(Rate calls, Distribution times) implements MetricValue {
        @Override
        public MetricValue plus(MetricValue other) {
            Timing more = (Timing) other;
            return new Timing((Rate) calls.plus(more.calls), (Distribution) times.plus(more.times));
        }
    }

    /**
     * A distribution of values.
     *
     * @param unit the factor that converts recorded values to the reported unit
     * @param count the number of all values
     * @param sum the sum of all recorded values
     * @param sumOfSquares the sum of their squares
     * @param smallest the smallest recorded value
     * @param largest the largest recorded value
     * @param recent the values of the last one to two minutes
     */
    record Distribution(double unit, long count, double sum, double sumOfSquares, long smallest, long largest,
            IntCountsHistogram recent) implements MetricValue {

        private static final double PERCENT = 100;

        @Override
        public MetricValue plus(MetricValue other) {
            Distribution more = (Distribution) other;
            if (count == 0 || more.count == 0) {
                return count == 0 ? more : this;
            }
            IntCountsHistogram both = recent.copy();
            both.add(more.recent);
            return new Distribution(unit, count + more.count, sum + more.sum, sumOfSquares + more.sumOfSquares,
                    Math.min(smallest, more.smallest), Math.max(largest, more.largest), both);
        }

        /** The value below which this part of the recent values is; 0 without values. */
        public double quantile(double part) {
            return unit * recent.getValueAtPercentile(PERCENT * part);
        }

        /** The sum of all values. */
        public double total() {
            return unit * sum;
        }

        /** The smallest value. */
        public double min() {
            return unit * smallest;
        }

        /** The largest value. */
        public double max() {
            return unit * largest;
        }

        /** The average of all values. */
        public double mean() {
            return count == 0 ? 0 : unit * sum / count;
        }

        /** The standard deviation of all values. */
        public double deviation() {
            if (count < 2) {
                return 0;
            }
            return unit * StrictMath.sqrt(Math.max(0, (sumOfSquares - sum * sum / count) / (count - 1)));
        }
    }
}
