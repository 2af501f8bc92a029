package dev.seedlog.specs.broker.tenant;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.log.Batches;
import dev.seedlog.sim.workload.hostile.OversizedValues;
import dev.seedlog.sim.workload.hostile.RequestGenerator;
import dev.seedlog.sim.workload.hostile.ValidValues;
import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.Payload;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One case of the {@link OverloadSweep}: a user pipelines copies of one request under some conditions. */
record Overload(Request request, User user, Set<Condition> conditions) {
    private static final int COPIES = 2_000;
    private static final int LARGE_BYTES = 900_000;
    private static final int MANY_ELEMENTS = 1_000;

    /** Who sends the requests. */
    enum User {
        UNAUTHENTICATED(null),
        WITHOUT_ACLS("nobody"),
        TENANT("mallory"),
        /** The principal with which the brokers authenticate if a follower is restarted. */
        SUPER_USER("admin");

        final String saslName;

        User(String saslName) {
            this.saslName = saslName;
        }
    }

    /** Something that makes requests overlap, or makes each request more expensive. */
    enum Condition {
        MANY_CONNECTIONS,
        SLOW_SENDERS,
        NEVER_READING,
        DISCONNECTING,
        SLOW_SHARD,
        STALLED_SHARD,
        SLOW_CONTROLLER,
        CHANGING_METADATA,
        MANY_PARTITIONS,
        /** A coordinator write is pending, so that most group requests and acks=all writes wait for another node. */
        PAUSED_FOLLOWER,
        /** Many of the flooding user's large JoinGroup requests wait for one member. */
        SLOW_MEMBER,
        /** A follower must rejoin the ISR, on the same listener and with the same principal as the flood. */
        RESTARTED_FOLLOWER;

        /** The conditions that are tried in all pairs. */
        static final EnumSet<Condition> PAIRED = EnumSet.range(MANY_CONNECTIONS, MANY_PARTITIONS);
    }

    /**
     * A valid request.
     *
     * @param variant describes the content; empty for the smallest valid request
     * @param copies how often the request is sent, which is enough to exceed the memory limits many times over
     * @param values changes the values of the smallest valid request
     */
    record Request(Api api, String variant, int copies, Function<ValidValues, RequestGenerator.Values> values) {
        static Request of(Api api) {
            return new Request(api, "", COPIES, valid -> valid);
        }

        Request named(String name, int count) {
            return new Request(api, " " + name, count, values);
        }

        Request with(Object value, String... fields) {
            return new Request(api, variant, copies, valid -> {
                valid.put(value, fields);
                return values.apply(valid);
            });
        }

        Request withManyPartitions() {
            return new Request(api, " of many partitions", 200,
                    valid -> new OversizedValues(values.apply(valid), null, 0, "", MANY_ELEMENTS));
        }
    }

    /** Every API as every user, and every pair of conditions for one API on each path through a node. */
    static List<Overload> all(Tenant tenant) {
        List<Overload> all = new ArrayList<>();
        for (Api api : tenant.apis()) {
            Stream.of(User.UNAUTHENTICATED, User.WITHOUT_ACLS, User.TENANT)
                    .forEach(user -> all.add(new Overload(Request.of(api), user, Set.of())));
        }
        Payload batch = Payload.of(BufferSlice.of(
                DataPath.bytes(Batches.at(tenant.timestampMs()).records(1, LARGE_BYTES))));
        Request metadata = Request.of(Api.METADATA).named("of all topics", 800).with(null, "topics");
        addPairs(all, User.UNAUTHENTICATED, Request.of(Api.API_VERSIONS));
        addPairs(all, User.WITHOUT_ACLS, metadata);
        addPairs(all, User.WITHOUT_ACLS, Request.of(Api.FETCH).withManyPartitions());
        addPairs(all, User.WITHOUT_ACLS, Request.of(Api.PRODUCE)
                .with(Payload.of(BufferSlice.of(new byte[1])), "records").withManyPartitions());
        addTenantCases(all, metadata);
        addTenantCases(all, Request.of(Api.PRODUCE).named("of 900 kB", 100).with(batch, "records")
                .with((short) 1, "acks"));
        addTenantCases(all, Request.of(Api.SHARE_FETCH).withManyPartitions());
        addTenantCases(all, Request.of(Api.OFFSET_COMMIT).named("with metadata", COPIES)
                .with("m".repeat(4_000), "committedMetadata"));
        addTenantCases(all, Request.of(Api.CREATE_TOPICS).named("dry run", 800).with(true, "validateOnly")
                .with(200, "numPartitions"));
        return all;
    }

    private static void addTenantCases(List<Overload> all, Request request) {
        addPairs(all, User.TENANT, request);
        for (Condition condition : EnumSet.complementOf(Condition.PAIRED)) {
            User user = condition == Condition.RESTARTED_FOLLOWER ? User.SUPER_USER : User.TENANT;
            all.add(new Overload(request, user, EnumSet.of(Condition.SLOW_SHARD, condition)));
            all.add(new Overload(request, user,
                    EnumSet.of(Condition.MANY_CONNECTIONS, Condition.SLOW_SHARD, condition)));
        }
    }

    private static void addPairs(List<Overload> all, User user, Request request) {
        for (Condition first : Condition.PAIRED) {
            for (Condition second : Condition.PAIRED) {
                if (first.compareTo(second) < 0) {
                    all.add(new Overload(request, user, EnumSet.of(first, second)));
                }
            }
        }
    }

    boolean has(Condition condition) {
        return conditions.contains(condition);
    }

    @Override
    public String toString() {
        return request.api.apiName() + request.variant + Stream.concat(Stream.of(user), conditions.stream())
                .map(each -> ", " + each.name().toLowerCase(Locale.ROOT).replace('_', ' '))
                .collect(Collectors.joining());
    }
}
