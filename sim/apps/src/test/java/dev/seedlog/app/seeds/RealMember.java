package dev.seedlog.app.seeds;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.client.group.GroupSettings;
import dev.seedlog.env.RandomSource;
import dev.seedlog.sim.workload.client.ReadingProgram;
import dev.seedlog.sim.workload.client.Workload;
import dev.seedlog.sim.workload.group.MemberRecorder;
import dev.seedlog.sim.workload.plan.ClientPlan;
import dev.seedlog.sim.workload.plan.MemberPlan;
import dev.seedlog.simworld.SimWorld;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A KafkaConsumer that consumes in a group, commits, leaves, and joins again, perhaps with another protocol. */
final class RealMember extends RealClient implements ReadingProgram {

    private final MemberPlan plan;
    private final MemberRecorder member;
    private @Nullable RecordedSubscription subscription;

    RealMember(Launcher launcher, Workload workload, MemberPlan plan) {
        super(launcher, workload);
        this.plan = plan;
        this.member = new MemberRecorder(recorder, plan.group().groupId());
    }

    @Override
    ConnectionWatch watch(SimWorld world) {
        return new HeartbeatWatch(world, member);
    }

    @Override
    void run(RandomSource random) throws InterruptedException {
        Interval commits = new Interval(random, plan.meanCommitNanos() > 0 ? plan.meanCommitNanos()
                : Nanos.ofMillis(plan.group().autoCommitIntervalMs()));
        while (true) {
            Interval life = new Interval(random, plan.meanLifeNanos());
            GroupSettings group = plan.group().with(generateOne(random, plan.protocols()));
            try (var consumer = new ClientBuilder(workload, plan.client()).inGroup(group).consumer(plan.settings())) {
                subscription = new RecordedSubscription(consumer, recorder, member, group);
                consumer.subscribe(plan.topics(), subscription);
                while ((workload.ending() || !life.hasElapsed()) && !subscription.poller().isUnusable()) {
                    subscription.poll();
                    if (commits.hasElapsed() && !subscription.poller().isUnusable()) {
                        subscription.commit();
                    }
                }
            }
            died();
            TimeUnit.SECONDS.sleep(1);
        }
    }

    @Override
    public ClientPlan plan() {
        return plan;
    }

    @Override
    public Map<TopicPartition, Long> positions() {
        return subscription == null ? Map.of() : subscription.poller().positions();
    }

    @Override
    public boolean stable() {
        return subscription != null && subscription.hasJoined();
    }

    @Override
    public void died() {
        subscription = null;
        member.polls().crashed();
    }
}
