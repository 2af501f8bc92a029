package dev.seedlog.group.classic;

import dev.seedlog.wire.UnsupportedVersionException;
import dev.seedlog.wire.WireFormatException;
import dev.seedlog.wire.WireReader;
import dev.seedlog.wire.message.ConsumerProtocolSubscription;
import java.util.Collection;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Extracts the subscribed topics from classic consumers' subscription metadata, ignoring all other fields. */
final class Subscriptions {

    /** Later versions only append fields. */
    private static final short OLDEST_VERSION = 0;

    private Subscriptions() {
    }

    /** The topics that members subscribe to; null if a subscription is malformed. */
    static @Nullable SortedSet<String> topics(@Nullable String protocol, Collection<Member> members) {
        SortedSet<String> topics = new TreeSet<>();
        for (Member member : members) {
            try {
                WireReader in =
                        new WireReader().wrap(member.metadata(protocol)).limitElements(EmbeddedProtocol.MAX_ELEMENTS);
                if (in.readInt16("subscription version") < OLDEST_VERSION) {
                    return null;
                }
                topics.addAll(ConsumerProtocolSubscription.read(in, OLDEST_VERSION).topics());
            } catch (WireFormatException | UnsupportedVersionException e) {
                return null;
            }
        }
        return topics;
    }
}
