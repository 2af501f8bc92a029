package dev.seedlog.app.seeds;

import dev.seedlog.client.group.GroupProtocol;
import dev.seedlog.sim.cluster.SeedlogNodes;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.plan.Fault;
import dev.seedlog.sim.plan.FaultKind;
import dev.seedlog.sim.plan.Plan;
import dev.seedlog.sim.plan.Target;
import dev.seedlog.sim.report.SeedResult;
import dev.seedlog.sim.run.RunOptions;
import dev.seedlog.sim.run.SeedRun;
import dev.seedlog.sim.workload.Substitutes;
import dev.seedlog.sim.workload.client.Workload;
import dev.seedlog.sim.workload.plan.ClientKind;
import dev.seedlog.sim.workload.plan.ClientPlan;
import dev.seedlog.sim.workload.plan.ConsumerPlan;
import dev.seedlog.sim.workload.plan.MemberPlan;
import dev.seedlog.sim.workload.plan.ProducerPlan;
import dev.seedlog.sim.workload.plan.TransactionPlan;
import dev.seedlog.sim.workload.plan.WorkerPlan;
import dev.seedlog.sim.workload.txn.Derivations;
import dev.seedlog.simjvm.SimulatedJvm;
import dev.seedlog.simworld.SimWorld;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Runs plans with Kafka's Java clients in place of most of Seedlog's own. */
final class RealClients implements Substitutes {

    private final Plan plan;
    private SimulatedJvm jvm;
    private SimWorld world;

    private RealClients(Plan plan) {
        this.plan = plan;
    }

    static SeedResult run(Plan plan) {
        return run(plan, RunOptions.USUAL);
    }

    static SeedResult run(Plan plan, RunOptions options) {
        RealClients clients = new RealClients(plan);
        try {
            return SeedRun.run(plan, new SeedlogNodes(), options.observedBy(clients::open).withSubstitutes(clients));
        } finally {
            if (clients.jvm != null) {
                clients.jvm.close();
            }
        }
    }

    private void open(SimulatedCluster cluster) {
        world = cluster.world();
        jvm = SimulatedJvm.open(world);
    }

    /**
     * Whether Kafka's library runs a client. Of the {@link RealClient#KINDS}, these stay Seedlog's:
     * <ul>
     * <li>the second one of a kind, so that both libraries share groups and transactional ids;
     * <li>one whose topic is deleted and created again, because Kafka's API does not show a record's topic id;
     * <li>a worker, or a member that may use the consumer protocol, if the library is too old for it;
     * <li>one whose clock jumps back, because Kafka's clients measure their timeouts with the wall clock.
     * </ul>
     */
    static boolean isReal(Plan plan, ClientPlan client) {
        boolean hasChurnedTopic = plan.workload().topics().stream()
                .anyMatch(topic -> topic.churned() && client.topics().contains(topic.name()));
        boolean hasClockSetBack = plan.faults().stream().anyMatch(fault -> fault instanceof Fault.Scheduled jump
                && jump.kind() == FaultKind.CLOCK_BACK && jump.target().equals(new Target.Client(client.id())));
        boolean hasProtocols = ClientBuilder.hasConsumerProtocol()
                || !(client instanceof WorkerPlan) && protocolsOf(client).stream().allMatch(GroupProtocol::isClassic);
        return RealClient.KINDS.contains(ClientKind.of(client)) && !client.id().endsWith("-1") && !hasChurnedTopic
                && !hasClockSetBack && hasProtocols;
    }

    /** The group protocols that a client may use. */
    static List<GroupProtocol> protocolsOf(ClientPlan client) {
        if (client instanceof TransactionPlan.Pipeline pipeline) {
            return List.of(pipeline.settings().group().protocol());
        }
        return client instanceof MemberPlan member ? member.protocols() : List.of();
    }

    @Override
    public @Nullable Program create(ClientPlan client, Workload workload, Derivations derivations) {
        if (!isReal(plan, client)) {
            return null;
        }
        RealClient.Launcher launcher = (main, real) -> jvm.program(main, new ClientObserver(client.id(), world,
                workload.recorder(), real.watch(world), System.out));
        return switch (ClientKind.of(client)) {
            case PRODUCER -> new RealProducer(launcher, workload, (ProducerPlan) client);
            case CONSUMER -> new RealConsumer(launcher, workload, (ConsumerPlan) client);
            case MEMBER -> new RealMember(launcher, workload, (MemberPlan) client);
            case WORKER -> new RealWorker(launcher, workload, (WorkerPlan) client);
            case WRITER -> new RealWriter(launcher, workload, (TransactionPlan.Writer) client);
            default -> new RealPipeline(launcher, workload, (TransactionPlan.Pipeline) client, derivations);
        };
    }
}
