package dev.seedlog.request;

/** The cached result of looking up a client's quotas, which avoids repeating the lookup for every request. */
public interface QuotaLookup {
}
