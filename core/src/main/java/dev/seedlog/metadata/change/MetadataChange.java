package dev.seedlog.metadata.change;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.env.event.Event;
import dev.seedlog.env.event.LoggedEvent;
import dev.seedlog.env.event.PartitionEvent;
import dev.seedlog.env.event.Subject;
import dev.seedlog.metadata.PartitionImage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** An event that describes a committed metadata change. {@link ClusterChanges} produces these events. */
public sealed interface MetadataChange extends LoggedEvent, Event.Summarized {

    /**
     * A broker was registered, fenced, unfenced or unregistered, or its directories have changed.
     *
     * @param difference the change, such as {@code fenced}
     * @param isReturn whether the broker is returning to service, that is, it registered or was unfenced
     */
    record OfBroker(int brokerId, String difference, boolean isReturn) implements MetadataChange {
        @Override
        public Subject subject() {
            return Subject.THIS_NODE;
        }

        @Override
        public String summary() {
            return "broker " + brokerId + " " + difference;
        }

        @Override
        public void log(Logger to) {
            to.info("Broker {}: {}", brokerId, difference);
        }
    }

    /** A partition's leader, ISR, ELR or replicas changed. {@code was} is null for a new partition. */
    record OfPartition(TopicPartition partition, @Nullable PartitionImage was, PartitionImage is)
            implements MetadataChange, PartitionEvent {
        @Override
        public String summary() {
            return ClusterChanges.describe(was, is);
        }

        @Override
        public void log(Logger to) {
            to.info("Partition {}: {}", partition, summary());
        }
    }

    /**
     * A configuration or a quota has changed. Secret values are hidden.
     *
     * @param owner the resource, such as {@code Topic orders}
     */
    record OfSetting(Subject subject, String owner, String key, String was, String is) implements MetadataChange {
        @Override
        public String summary() {
            return (subject.name().isEmpty() ? owner + ": " : "") + key + " " + was + " -> " + is;
        }

        @Override
        public void log(Logger to) {
            to.info("{}: {} {} -> {}", owner, key, was, is);
        }
    }

    /**
     * An ACL, a credential or a delegation token was created, changed or deleted.
     *
     * @param resource the name of the resource of an ACL; otherwise empty
     */
    record OfPermission(Subject subject, String resource, String summary) implements MetadataChange {
        @Override
        public void log(Logger to) {
            to.info("{}", summary);
        }
    }
}
