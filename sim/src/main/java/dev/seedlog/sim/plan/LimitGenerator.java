package dev.seedlog.sim.plan;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.env.RandomSource;
import dev.seedlog.metadata.feature.SupportedFeatures;
import dev.seedlog.sim.workload.plan.MemberPlan;
import dev.seedlog.sim.workload.plan.ProducerPlan;
import dev.seedlog.sim.workload.plan.TransactionPlan;
import dev.seedlog.sim.workload.plan.WorkerPlan;
import dev.seedlog.sim.workload.plan.WorkloadPlan;
import dev.seedlog.sim.workload.scripted.ExpirationProgram;
import dev.seedlog.sim.workload.scripted.LimitProgram;
import dev.seedlog.sim.workload.streams.StreamsProgram;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Lowers expiration times and size limits so that a run reaches them. A group is just large enough for its clients, so
 * it is full while a crashed member's session lasts. An expired producer id would break the guarantees of ordinary
 * clients, so producer ids expire only if no ordinary client has one.
 */
final class LimitGenerator {
    private static final String CHECK_INTERVAL_MS = "1000";

    private LimitGenerator() {
    }

    static Plan applyTo(Plan plan, Focus focus, RandomSource root) {
        if (!focus.includes(Choice.LOW_LIMITS, root.fork("low limits"))) {
            return plan;
        }
        Map<String, String> node = new TreeMap<>();
        generateExpirations(root.fork("expirations"), plan, node);
        generateGroupLimits(root.fork("group limits"), plan, node);
        RandomSource sessions = root.fork("fetch session slots");
        if (sessions.nextInt(6) == 0) {
            // Clients and followers that get no session continue with full fetch requests.
            node.put(BrokerConfigKeys.MAX_INCREMENTAL_FETCH_SESSION_CACHE_SLOTS.name(),
                    String.valueOf(sessions.nextInt(4)));
        }
        return plan.withSettings(plan.settings().with(node));
    }

    private static void generateExpirations(RandomSource random, Plan plan, Map<String, String> node) {
        WorkloadPlan work = plan.workload();
        boolean hasProducerIds = work.has(TransactionPlan.class)
                || work.clients(ProducerPlan.class).stream().anyMatch(producer -> producer.settings().idempotent());
        if (random.nextInt(3) == 0) {
            return;
        }
        // A restarted pipeline is idle until its previous session has expired, and its new id must outlast that time.
        int minExpirationMs = work.has(TransactionPlan.Pipeline.class) ? 13_000 : 3_000;
        node.put(ExpirationProgram.TRANSACTIONAL_ID_EXPIRATION,
                String.valueOf(minExpirationMs + random.nextInt(5_000)));
        node.put("transaction.remove.expired.transaction.cleanup.interval.ms", CHECK_INTERVAL_MS);
        node.put(ExpirationProgram.OFFSETS_RETENTION, "1");
        node.put("offsets.retention.check.interval.ms", CHECK_INTERVAL_MS);
        if (!hasProducerIds) {
            node.put(ExpirationProgram.PRODUCER_ID_EXPIRATION,
                    String.valueOf(ExpirationProgram.PRODUCER_ID_EXPIRATION_MS));
            node.put("producer.id.expiration.check.interval.ms", "500");
        }
    }

    private static void generateGroupLimits(RandomSource random, Plan plan, Map<String, String> node) {
        if (random.nextInt(5) > 0) {
            return;
        }
        WorkloadPlan work = plan.workload();
        Map<String, Short> features = plan.settings().features().levels();
        int limit = 2 + random.nextInt(2);
        int members = largestGroup(Stream.concat(
                work.clients(MemberPlan.class).stream().map(member -> member.group().groupId()),
                work.clients(TransactionPlan.Pipeline.class).stream().map(each -> each.settings().group().groupId())));
        node.put(LimitProgram.CLASSIC_SIZE, atLeast(limit, members));
        if (features.containsKey(SupportedFeatures.GROUP)) {
            node.put(LimitProgram.CONSUMER_SIZE, atLeast(limit, members));
        }
        if (features.containsKey(SupportedFeatures.SHARE)) {
            List<WorkerPlan> workers = work.clients(WorkerPlan.class);
            node.put(LimitProgram.SHARE_SIZE, atLeast(limit, largestGroup(workers.stream().map(WorkerPlan::groupId))));
            node.put(LimitProgram.SHARE_SESSIONS, atLeast(limit, workers.size()));
            // As in Kafka, a half-open connection keeps its share sessions until the broker closes it as idle.
            node.put(BrokerConfigKeys.CONNECTIONS_MAX_IDLE_MS.name(), "30000");
        }
        if (features.containsKey(SupportedFeatures.STREAMS)) {
            boolean hasStreams = OptionalClient.of(plan).contains(OptionalClient.STREAMS);
            node.put(LimitProgram.STREAMS_SIZE, atLeast(limit, hasStreams ? StreamsProgram.THREADS : 0));
        }
    }

    private static int largestGroup(Stream<String> groupIds) {
        List<String> all = groupIds.toList();
        return all.stream().mapToInt(id -> Collections.frequency(all, id)).max().orElse(0);
    }

    private static String atLeast(int limit, int clients) {
        return String.valueOf(Math.max(limit, clients));
    }
}
