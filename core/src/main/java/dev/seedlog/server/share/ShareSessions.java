package dev.seedlog.server.share;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.env.NodeTotal;
import dev.seedlog.env.Shards;
import dev.seedlog.metadata.TopicPartitionId;
import dev.seedlog.replica.fetch.CopiesInTransit;
import dev.seedlog.request.RequestOrigin;
import dev.seedlog.share.Acknowledgement;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the share sessions opened on this shard's connections, and each session's pending calls to the shards that
 * host its partitions.
 *
 * <p>A single user may open all {@code group.share.max.share.sessions} sessions. On a full broker, a new session evicts
 * a session of the user with the most sessions, provided that this user has at least two more than the new session's
 * user. The margin keeps two users from evicting each other in turn. The new session is admitted before the eviction,
 * which may happen on another shard, so the evicted user cannot take the free slot back.
 */
final class ShareSessions {

    private final ShareContext context;
    private final ShareMessageChannel mailbox;
    private final Shards shards;
    private final CopiesInTransit copies;
    private final int maxSessions;
    private final SessionCounts counts;
    private final Map<ShareSession.Key, ShareSession> byKey = new LinkedHashMap<>();
    private final Long2ObjectHashMap<ShareSession> byId = new Long2ObjectHashMap<>();
    private final Long2ObjectHashMap<Consumer<ShareMessage.Acknowledged>> acknowledging = new Long2ObjectHashMap<>();
    private final Long2ObjectHashMap<PendingShareFetch> acquiring = new Long2ObjectHashMap<>();
    private long lastNumber;

    ShareSessions(ShareContext context, ShareMessageChannel mailbox) {
        this.context = context;
        this.mailbox = mailbox;
        this.shards = context.shard().env().shards();
        this.copies = new CopiesInTransit(shards);
        this.counts = new SessionCounts(shards.count());
        // The shards together have at most group.share.max.share.sessions.
        this.maxSessions = context.shard().node().config().getInt(BrokerConfigKeys.GROUP_SHARE_MAX_SHARE_SESSIONS);
    }

    @Nullable ShareSession find(ShareSession.Key key) {
        return byKey.get(key);
    }

    /** Opens a session in place of the one that the member has; null if the broker has too many. */
    @Nullable ShareSession open(ShareSession.Key key, RequestOrigin origin) {
        replace(key);
        mailbox.sendToOthers(new ShareMessage.Opened(key));
        String user = origin.client().user();
        if (!tryAdmit(user)) {
            warnOfLimit("Rejected", user);
            return null;
        }
        count(user, 1);
        ShareSession session = new ShareSession(++lastNumber * mailbox.count() + mailbox.self(), key, origin, context,
                mailbox, this::remove);
        byKey.put(key, session);
        byId.put(session.id(), session);
        return session;
    }

    private boolean tryAdmit(String user) {
        if (shards.addTo(NodeTotal.SHARE_SESSIONS, 1) <= maxSessions) {
            return true;
        }
        String largest = counts.largestUser();
        if (largest == null || counts.total(largest) <= counts.total(user) + 1) {
            shards.addTo(NodeTotal.SHARE_SESSIONS, -1);
            return false;
        }
        mailbox.send(counts.busiestShard(largest), new ShareMessage.Evict());
        return true;
    }

    /** Evicts the largest user's newest session on this shard, or forwards the eviction if the shard has none. */
    private void evictIfOverLimit() {
        String largest = counts.largestUser();
        if (largest != null && shards.addTo(NodeTotal.SHARE_SESSIONS, 0) > maxSessions) {
            byKey.values().stream().filter(session -> session.user().equals(largest)).reduce((older, newer) -> newer)
                    .ifPresentOrElse(session -> {
                        warnOfLimit("Evicted", largest);
                        session.evict();
                    }, () -> mailbox.send(counts.busiestShard(largest), new ShareMessage.Evict()));
        }
    }

    private void warnOfLimit(String action, String user) {
        context.warnings().add(context.nowNanos(),
                action + " a share session, because the broker reached group.share.max.share.sessions=" + maxSessions,
                " (" + user + " has " + counts.total(user) + " sessions)");
    }

    private void count(String user, int change) {
        int count = counts.onShard(user, mailbox.self()) + change;
        counts.set(user, mailbox.self(), count);
        mailbox.sendToOthers(new ShareMessage.SessionCount(user, count));
    }

    private void replace(ShareSession.Key key) {
        ShareSession old = byKey.get(key);
        if (old != null) {
            old.close(false);
        }
    }

    private void remove(ShareSession session) {
        byKey.remove(session.key());
        byId.remove(session.id());
        count(session.user(), -1);
        shards.addTo(NodeTotal.SHARE_SESSIONS, -1);
    }

    /** Sends acknowledgements to the shard of their partitions. {@code then} receives the errors. */
    void acknowledge(int shard, ShareMember member, SortedMap<TopicPartitionId, List<Acknowledgement>> acknowledgements,
            Consumer<ShareMessage.Acknowledged> then) {
        acknowledging.put(++lastNumber, then);
        mailbox.send(shard, new ShareMessage.Acknowledge(lastNumber, member, acknowledgements));
    }

    /** Sends the request that {@code message} creates from a call id. The fetch receives the result. */
    void acquire(int shard, PendingShareFetch fetch, LongFunction<ShareMessage.Acquire> message) {
        acquiring.put(++lastNumber, fetch);
        mailbox.send(shard, message.apply(lastNumber));
    }

    void onMessage(int from, ShareMessage message) {
        if (message instanceof ShareMessage.Acquired result) {
            copies.change(-result.heapBytes());
            ShareSession session = byId.get(result.sessionId());
            if (session != null) {
                session.onAcquired(from, result);
            }
            requireNonNull(acquiring.remove(result.callId())).onAcquired(from, result);
        } else if (message instanceof ShareMessage.Acknowledged result) {
            requireNonNull(acknowledging.remove(result.callId())).accept(result);
        } else if (message instanceof ShareMessage.Ready ready && byId.containsKey(ready.sessionId())) {
            requireNonNull(byId.get(ready.sessionId())).onReady(from);
        } else if (message instanceof ShareMessage.Opened opened) {
            replace(opened.key());
        } else if (message instanceof ShareMessage.SessionCount announced) {
            counts.set(announced.user(), from, announced.count());
        } else if (message instanceof ShareMessage.Evict) {
            evictIfOverLimit();
        }
    }

    List<ShareSession> all() {
        return List.copyOf(byKey.values());
    }
}
