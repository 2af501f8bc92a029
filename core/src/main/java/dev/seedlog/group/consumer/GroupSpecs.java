package dev.seedlog.group.consumer;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Uuid;
import dev.seedlog.group.TopicTracker;
import dev.seedlog.group.consumer.assignor.GroupSpec;
import dev.seedlog.group.modern.ModernMember;
import dev.seedlog.metadata.TopicImage;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Builds the assignor's input from a consumer group. Each distinct subscription is converted only once. */
final class GroupSpecs {

    private GroupSpecs() {
    }

    static GroupSpec of(ConsumerGroup group, TopicTracker tracker) {
        GroupSubscriptions all = group.subscriptions();
        List<TopicImage> existing = all.topics().values().stream().map(name -> tracker.topics().topic(name))
                .filter(Objects::nonNull).sorted(Comparator.comparing(TopicImage::id)).toList();
        List<GroupSpec.Topic> topics = new ArrayList<>(existing.size());
        Map<String, Integer> indexByName = new LinkedHashMap<>();
        for (TopicImage topic : existing) {
            indexByName.put(topic.name(), topics.size());
            topics.add(new GroupSpec.Topic(topic.id(), topic.partitionCount(),
                    partition -> tracker.racks(topic, partition)));
        }
        List<int[]> subscriptions = new ArrayList<>();
        Map<Subscription, Integer> indexBySubscription = new TreeMap<>();
        for (Subscription subscription : all.distinct().keySet()) {
            BitSet indexes = new BitSet();
            Stream.concat(subscription.topics().stream(), all.matches(subscription.regex()).stream())
                    .map(indexByName::get).filter(Objects::nonNull).forEach(indexes::set);
            indexBySubscription.put(subscription, subscriptions.size());
            subscriptions.add(indexes.stream().toArray());
        }
        List<GroupSpec.Member> members = new ArrayList<>(group.size());
        for (ModernMember<Uuid, ConsumerMetadata> member : group.members()) {
            ConsumerMetadata metadata = member.metadata();
            members.add(new GroupSpec.Member(member.id(), metadata.instanceId(), metadata.rack(),
                    requireNonNull(indexBySubscription.get(metadata.subscription())), member.target()));
        }
        return new GroupSpec(topics, subscriptions, members);
    }
}
