package dev.seedlog.app.seeds;

import dev.seedlog.histories.Extras;
import dev.seedlog.histories.Op;
import dev.seedlog.histories.OpType;
import dev.seedlog.sim.plan.Plan;
import dev.seedlog.sim.workload.plan.ClientKind;
import dev.seedlog.sim.workload.plan.ClientPlan;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Counts the successful operations of real clients, so that a run without any cannot pass for a test of them. */
final class RealWork {

    private static final List<String> EXPECTED = List.of("producer send", "consumer poll", "member poll",
            "member commit", "member fetch-committed", "writer send", "pipeline send");
    /** The operations that need version 4 of the library. Only members of the consumer protocol record joins. */
    private static final List<String> RECENT =
            List.of("member group-join", "pipeline group-join", "worker share-fetch", "worker share-ack");

    private final Map<String, Integer> counts = new LinkedHashMap<>();

    RealWork() {
        EXPECTED.forEach(name -> counts.put(name, 0));
        RECENT.forEach(name -> counts.put(name, 0));
    }

    void add(Plan plan, List<Op> history) {
        for (ClientPlan client : plan.workload().retainClients(each -> RealClients.isReal(plan, each)).clients()) {
            String kind = ClientKind.of(client).name().toLowerCase(Locale.ROOT);
            history.stream().filter(op -> op.type() == OpType.OK && client.id().equals(op.extras().get(Extras.CLIENT)))
                    .forEach(op -> counts.computeIfPresent(kind + " " + op.f().name(), (name, count) -> count + 1));
        }
    }

    /** The operations that never succeeded. */
    List<String> missing(boolean expectsRecent) {
        return counts.keySet().stream().filter(name -> counts.get(name) == 0)
                .filter(name -> expectsRecent || !RECENT.contains(name)).toList();
    }

    @Override
    public String toString() {
        return counts.toString();
    }
}
