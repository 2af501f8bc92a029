package dev.seedlog.group.consumer;

import static java.util.Objects.requireNonNullElse;

import dev.seedlog.group.Multiset;
import dev.seedlog.machine.StateBudget;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/**
 * An immutable summary of all subscriptions in a group. Members with equal subscriptions share one object, so adding a
 * member with an already known subscription only increments a counter.
 *
 * @param topics for each topic, the number of distinct subscriptions and resolved regular expressions that include it
 * @param regexes for each regular expression, the number of distinct subscriptions that use it
 * @param resolved the topics that each regular expression selects, sorted
 * @param sizeBytes the estimated heap usage of this object
 */
record GroupSubscriptions(TreePMap<Subscription, Shared> distinct, Multiset<String> topics, Multiset<String> regexes,
        TreePMap<String, List<String>> resolved, long sizeBytes) {

    static final GroupSubscriptions NONE =
            new GroupSubscriptions(TreePMap.empty(), Multiset.empty(), Multiset.empty(), TreePMap.empty(), 0);

    private static final int ENTRY_BYTES = 64;

    /** A subscription and the number of members that use it. */
    record Shared(Subscription subscription, int members) {
    }

    /** The object that members with this subscription share. */
    Subscription shared(Subscription subscription) {
        Shared known = distinct.get(subscription);
        return known == null ? subscription : known.subscription;
    }

    /** These subscriptions with one member more or fewer. */
    GroupSubscriptions plus(Subscription subscription, int sign) {
        Shared known = distinct.getOrDefault(subscription, new Shared(subscription, 0));
        int members = known.members + sign;
        TreePMap<Subscription, Shared> next = members == 0 ? distinct.minus(subscription)
                : distinct.plus(known.subscription, new Shared(known.subscription, members));
        if (members > 0 && known.members > 0) {
            return new GroupSubscriptions(next, topics, regexes, resolved, sizeBytes);
        }
        return new GroupSubscriptions(next, topics.plusAll(subscription.topics(), sign),
                regexes.plus(subscription.regex().isEmpty() ? null : subscription.regex(), sign), resolved,
                sizeBytes + sign * (sizeBytes(subscription.regex(), subscription.topics())
                        + assignorBytes(matches(subscription.regex()))));
    }

    /** These subscriptions with the topics of a regular expression; null removes them. */
    GroupSubscriptions resolve(String regex, @Nullable List<String> matches) {
        List<String> before = resolved.get(regex);
        return new GroupSubscriptions(distinct,
                topics.plusAll(requireNonNullElse(matches, List.of()), 1).plusAll(matches(regex), -1), regexes,
                matches == null ? resolved.minus(regex) : resolved.plus(regex, matches),
                sizeBytes + resolvedBytes(regex, matches) - resolvedBytes(regex, before));
    }

    /** The topics that a regular expression selects, sorted. An expression that is not resolved yet selects none. */
    List<String> matches(String regex) {
        return resolved.getOrDefault(regex, List.of());
    }

    boolean includes(Subscription subscription, String topic) {
        return subscription.names(topic) || Collections.binarySearch(matches(subscription.regex()), topic) >= 0;
    }

    boolean areAllResolved() {
        return resolved.keySet().containsAll(regexes.values());
    }

    private long resolvedBytes(String regex, @Nullable List<String> matches) {
        return matches == null ? 0
                : RegexScan.OVERHEAD_BYTES + sizeBytes(regex, matches) + regexes.count(regex) * assignorBytes(matches);
    }

    /** An assignment takes heap and time for each match in each distinct subscription that has the expression. */
    private static long assignorBytes(List<String> matches) {
        return (long) ENTRY_BYTES * matches.size();
    }

    private static long sizeBytes(String regex, List<String> names) {
        long sum = 2 * ENTRY_BYTES + StateBudget.sizeBytes(regex);
        for (String name : names) {
            sum += ENTRY_BYTES + StateBudget.sizeBytes(name);
        }
        return sum;
    }
}
