package dev.seedlog.tier;

/** The meters of tiered storage for each topic and for all, with Kafka's names. */
enum TierMeter {
    /** The size of uploaded segments. */
    COPY_BYTES("RemoteCopyBytesPerSec", "bytes"),
    /** Uploads of segments that have begun. */
    COPY_REQUESTS("RemoteCopyRequestsPerSec", "requests"),
    COPY_ERRORS("RemoteCopyErrorsPerSec", "requests"),
    /** Bytes that were read from the store, not from the cache. */
    FETCH_BYTES("RemoteFetchBytesPerSec", "bytes"),
    FETCH_REQUESTS("RemoteFetchRequestsPerSec", "requests"),
    FETCH_ERRORS("RemoteFetchErrorsPerSec", "requests"),
    /** Deletions of objects, up to three for each segment. */
    DELETE_REQUESTS("RemoteDeleteRequestsPerSec", "requests"),
    DELETE_ERRORS("RemoteDeleteErrorsPerSec", "requests"),
    /** Searches of followers for the offset at which they begin their log. */
    RESTART_REQUESTS("BuildRemoteLogAuxStateRequestsPerSec", "requests"),
    RESTART_ERRORS("BuildRemoteLogAuxStateErrorsPerSec", "requests");

    final String metricName;
    final String event;

    TierMeter(String metricName, String event) {
        this.metricName = metricName;
        this.event = event;
    }
}
