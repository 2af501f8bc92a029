package dev.seedlog.sim.replay;

import dev.seedlog.base.Spelling;
import dev.seedlog.base.config.ConfigDefinition;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.ListenerKey;
import dev.seedlog.metadata.feature.ClusterFeatures;
import dev.seedlog.metadata.feature.MetadataVersion;
import dev.seedlog.node.Topology;
import dev.seedlog.sim.cluster.SeedlogNodes;
import dev.seedlog.sim.cluster.ServerCluster;
import dev.seedlog.sim.plan.Fault;
import dev.seedlog.sim.plan.Plan;
import dev.seedlog.sim.plan.PlanCheck;
import dev.seedlog.sim.plan.PlanDefaults;
import dev.seedlog.sim.plan.RunSettings;
import dev.seedlog.sim.plan.SimTopology;
import dev.seedlog.sim.report.Totals;
import dev.seedlog.sim.workload.plan.ClientKind;
import dev.seedlog.sim.workload.plan.ClientPlan;
import dev.seedlog.sim.workload.plan.TopicPlan;
import dev.seedlog.sim.workload.plan.TransactionPlan;
import dev.seedlog.sim.workload.plan.WorkloadPlan;
import dev.seedlog.simworld.SimWorld;
import dev.seedlog.simworld.engine.SimOptions;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * Reads the sections of a plan file, taking missing values from {@link PlanDefaults}. A section's defaults depend on
 * the sections read before it.
 */
final class PlanReader {

    private final EdnNode root;
    private final EdnBinder binder;
    private final Map<Object, EdnNode> places = new IdentityHashMap<>();

    PlanReader(EdnNode root) {
        this.root = root;
        // A saved plan has a version. It must not get configurations that its run did not have.
        this.binder = new EdnBinder(root.get("version").isMissing());
    }

    PlanFile read() {
        int version = binder.read(root.get("version"), Integer.class, PlanFile.VERSION);
        if (version != PlanFile.VERSION) {
            throw root.get("version").error("the plan has version " + version + ", but this build reads version "
                    + PlanFile.VERSION + "; replay it with the build that wrote it");
        }
        List<Fault> faults = list(root.get("faults"), (item, index) -> binder.read(item, Fault.class));
        Plan idle = Plan.idle(topology(root.get("topology")), settings(root.get("settings"), faults),
                binder.read(root.get("noise-seed"), Long.class, PlanDefaults.NOISE_SEED));
        checkConfigs(idle);
        PlanFile parts = new PlanFile(version, null, null, faults, idle.noiseSeed(), idle.topology(), idle.settings(),
                workload(root.get("workload"), idle));
        PlanFile file = binder.bind(root, parts, "faults", "noise-seed", "topology", "settings", "workload");
        new PlanCheck(file.plan()).problem().ifPresent(problem -> {
            throw places.getOrDefault(problem.part(), root.get("workload")).error(problem.text());
        });
        return file;
    }

    private SimTopology topology(EdnNode node) {
        EdnNode listed = node.get("nodes").get("members");
        Set<Integer> ids = new HashSet<>();
        Topology members = listed.isMissing() ? PlanDefaults.NODES : new Topology(list(listed, (item, index) -> {
            Topology.Member member = binder.bind(item, PlanDefaults.member(index + 1));
            if (!ids.add(member.id())) {
                throw item.error("two nodes have the id " + member.id());
            }
            return member;
        }), false);
        Topology nodes = binder.bind(node.get("nodes"), members, "members");
        int replicas = binder.read(node.get("replicas"), Integer.class, nodes.defaultReplicationFactor());
        SimTopology defaults = PlanDefaults.topology(nodes, replicas);
        SimTopology topology = binder.bind(node,
                node.get("roles").isMissing() ? defaults : defaults.withRoles(PlanDefaults.roles(replicas)), "nodes");
        PlanCheck.problemOf(topology).ifPresent(problem -> {
            throw node.error(problem);
        });
        return topology;
    }

    private RunSettings settings(EdnNode node, List<Fault> faults) {
        MetadataVersion version =
                binder.read(node.get("features").get("version"), MetadataVersion.class, MetadataVersion.LATEST);
        return binder.bind(node, PlanDefaults.settings(faults).withFeatures(ClusterFeatures.byDefault(version)));
    }

    /** Lets each node validate its configuration, which would otherwise fail the run. */
    private void checkConfigs(Plan plan) {
        Map<Object, EdnNode> configs = root.get("settings").get("node").entries();
        configs.putAll(root.get("topology").get("replication").entries());
        configs.forEach((key, node) -> {
            String name = key.toString();
            if (ConfigDefinition.BROKER.find(name).isEmpty() && ListenerKey.parse(name).isEmpty()) {
                throw node.error(
                        "unknown node setting" + Spelling.hint(name, ConfigDefinition.BROKER.names()));
            }
        });
        try {
            new ServerCluster(new SimWorld(0, SimOptions.calm()), new SeedlogNodes(), plan, new Totals()).nodes()
                    .forEach(node -> node.configWith(Map.of()));
        } catch (ConfigException e) {
            String problem = e.problems().get(0);
            throw configs.entrySet().stream().filter(entry -> problem.contains(entry.getKey().toString()))
                    .map(Map.Entry::getValue).findFirst().orElse(root.get("settings")).error(problem);
        }
    }

    /** Without a list of topics, the workload has {@code topic-0} and those that its clients name. */
    private WorkloadPlan workload(EdnNode node, Plan idle) {
        EdnNode listed = node.get("topics");
        List<TopicPlan> topics =
                listed.isMissing() ? new ArrayList<>(List.of(topic(listed, 0))) : list(listed, this::topic);
        List<ClientPlan> clients = clients(node.get("clients"), idle.withWorkload(new WorkloadPlan(topics, List.of())));
        if (listed.isMissing()) {
            WorkloadPlan known = new WorkloadPlan(topics, clients);
            Set<String> transactional = known.retainClients(TransactionPlan.class::isInstance).namedTopics();
            known.namedTopics().stream().filter(name -> !known.hasTopic(name))
                    .forEach(name -> topics.add(PlanDefaults.topic(name,
                            transactional.contains(name) ? TopicPlan.Kind.TRANSACTIONAL : TopicPlan.Kind.KEPT)));
        }
        return binder.bind(node, new WorkloadPlan(topics, clients), "topics", "clients");
    }

    private TopicPlan topic(EdnNode node, int index) {
        TopicPlan.Kind kind = binder.read(node.get("kind"), TopicPlan.Kind.class, TopicPlan.Kind.KEPT);
        return binder.bind(node, PlanDefaults.topic("topic-" + index, kind));
    }

    private List<ClientPlan> clients(EdnNode listed, Plan plan) {
        if (listed.isMissing()) {
            return PlanDefaults.CLIENTS.stream().map(kind -> PlanDefaults.client(kind, 0, plan)).toList();
        }
        Map<ClientKind, Integer> counts = new EnumMap<>(ClientKind.class);
        return list(listed, (item, index) -> {
            ClientKind kind = binder.read(item.get(EdnNames.KIND), ClientKind.class);
            int number = counts.merge(kind, 1, Integer::sum) - 1;
            return binder.bind(item, PlanDefaults.client(kind, number, plan), EdnNames.KIND);
        });
    }

    /** Reads the items of a list, and remembers their places for later errors. */
    private <T> List<T> list(EdnNode node, BiFunction<EdnNode, Integer, T> reader) {
        List<T> parts = new ArrayList<>();
        for (EdnNode item : node.items()) {
            T part = reader.apply(item, parts.size());
            places.put(part, item);
            parts.add(part);
        }
        return parts;
    }
}
