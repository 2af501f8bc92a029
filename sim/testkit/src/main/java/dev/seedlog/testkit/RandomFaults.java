package dev.seedlog.testkit;

import dev.seedlog.base.Nanos;
import dev.seedlog.env.RandomSource;
import dev.seedlog.env.SeededRandom;
import dev.seedlog.sim.plan.Durations;
import dev.seedlog.sim.plan.Fault;
import dev.seedlog.sim.plan.FaultGenerator;
import dev.seedlog.sim.plan.FaultKind;
import dev.seedlog.sim.report.Report;
import dev.seedlog.testkit.Supervisor.Effect;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Generates the random faults for a call to {@link Simulation#injectFaults}, and schedules the faults that the
 * {@link FaultPlan} selects. The random choices depend only on the seed, so removing one fault during shrinking does
 * not change the other faults.
 */
final class RandomFaults {

    /** The broker faults that clients can observe. Each seed enables about a third of these kinds (swarm testing). */
    private static final List<FaultKind> OF_BROKERS = List.of(FaultKind.KILL, FaultKind.POWER_CUT,
            FaultKind.CLEAN_RESTART, FaultKind.PAUSE);
    private static final List<FaultKind> OF_LINKS = List.of(FaultKind.PARTITION, FaultKind.ONE_WAY_PARTITION,
            FaultKind.RESET, FaultKind.SLOW_LINK);
    private static final List<Moment> OF_CLIENTS = List.copyOf(EnumSet.range(Moment.AFTER_POLL, Moment.AFTER_COMMIT));
    private static final long MEAN_GAP_NANOS = Nanos.ofSeconds(20);
    private static final int MAX_DOWN_MS = 10_000;
    /** Longer than Kafka's default of {@code delivery.timeout.ms}, so that sends fail. */
    private static final int LONG_OUTAGE_MS = 130_000;
    private static final int LONG_OUTAGE_ODDS = 8;

    /** A generated fault's description, and the action that schedules the fault. */
    private record GeneratedItem(long atNanos, Supplier<String> words, Runnable schedule) {

        GeneratedItem(long atNanos, String words, Runnable schedule) {
            this(atNanos, () -> words, schedule);
        }
    }

    private final SimulatedRun run;
    private final FaultPlan plan;
    private final List<Supplier<String>> injected = new ArrayList<>();
    private int periods;
    private int generatedCount;

    RandomFaults(SimulatedRun run, FaultPlan plan) {
        this.run = run;
        this.plan = plan;
    }

    /** Returns descriptions of the faults injected so far, numbered as {@link FaultPlan#only} expects. */
    List<String> injected() {
        return injected.stream().map(Supplier::get).toList();
    }

    void inject(long durationNanos, List<Supervisor> victims) {
        RandomSource random = new SeededRandom(plan.seed()).fork("faults " + periods++);
        List<GeneratedItem> faults = new ArrayList<>(ofCluster(durationNanos, random.fork("cluster")));
        int maxCount = 2 + (int) (2 * durationNanos / MEAN_GAP_NANOS);
        for (int left = victims.isEmpty() ? 0 : 1 + random.nextInt(maxCount); left > 0; left--) {
            faults.add(ofProcess(victims.get(random.nextInt(victims.size())), durationNanos, random));
        }
        faults.sort(Comparator.comparingLong(GeneratedItem::atNanos));
        RandomSource ofDeployment = random.fork("deployment");
        if (!victims.isEmpty() && ofDeployment.nextInt(2) == 0) {
            faults.add(ofDeployment(victims, durationNanos, ofDeployment));
        }
        run.onFault(durationNanos);
        for (GeneratedItem fault : faults) {
            if (plan.admits(++generatedCount)) {
                int number = generatedCount;
                injected.add(() -> number + ". " + fault.words.get());
                fault.schedule.run();
            }
        }
        for (int i = 0; i < maxCount && !victims.isEmpty(); i++) {
            scheduleOfCalls(++generatedCount, durationNanos, victims, random.fork("calls " + i));
        }
    }

    /**
     * Schedules a {@link CallFault}. The fault is chosen when it is due, because only then is it known which processes
     * call each other. If there are no calls, the fault number stays unused.
     */
    private void scheduleOfCalls(int number, long durationNanos, List<Supervisor> victims, RandomSource random) {
        long deadlineNanos = run.world().nowNanos() + durationNanos;
        run.world().in(generateDelayNanos(durationNanos, random), () -> CallFault
                .generate(run, victims, deadlineNanos, random).filter(fault -> plan.admits(number)).ifPresent(fault -> {
                    String words = number + ". " + fault.words() + ", from " + Report.seconds(run.world().nowNanos());
                    injected.add(() -> words);
                    fault.action().run();
                }));
    }

    private GeneratedItem ofDeployment(List<Supervisor> victims, long durationNanos, RandomSource random) {
        Deployments deployments = new Deployments(run);
        long delayNanos = generateDelayNanos(durationNanos, random);
        long nanos = Nanos.ofMillis(1 + random.nextInt(MAX_DOWN_MS));
        String duration = Durations.text(nanos);
        List<Choice> choices = new ArrayList<>();
        for (Supervisor victim : victims) {
            choices.add(new Choice("rolling restart of " + victims.stream().map(Supervisor::name).toList(),
                    () -> deployments.roll(victims, nanos)));
            choices.add(new Choice("stop " + victim.name() + " for " + duration,
                    () -> deployments.scaleIn(victim, nanos)));
            if (victim.allowsScaleOut()) {
                String name = victim.name() + "-extra-" + periods;
                choices.add(new Choice("add " + name + " for " + duration,
                        () -> deployments.scaleOut(victim, name, nanos)));
            }
        }
        Choice choice = choices.get(random.nextInt(choices.size()));
        return new GeneratedItem(delayNanos,
                choice.words + " at " + Report.seconds(run.world().nowNanos() + delayNanos),
                () -> run.world().in(delayNanos, choice.effect.action()));
    }

    private static long generateDelayNanos(long durationNanos, RandomSource random) {
        return Nanos.ofMillis(random.nextInt(1 + (int) Nanos.toMillis(durationNanos)));
    }

    private List<GeneratedItem> ofCluster(long durationNanos, RandomSource random) {
        int brokers = run.cluster().nodes().size();
        boolean hasLinks = brokers > 1 || run.processes(Supervisor.Role.APPLICATION).findAny().isPresent();
        Map<FaultKind, Long> gaps = new EnumMap<>(FaultKind.class);
        Stream.concat(OF_BROKERS.stream(), hasLinks ? OF_LINKS.stream() : Stream.empty())
                .filter(kind -> random.nextInt(3) == 0)
                .forEach(kind -> gaps.put(kind, Math.min(durationNanos, MEAN_GAP_NANOS)));
        List<Fault.Scheduled> faults =
                FaultGenerator.ofBrokers(random, gaps, brokers, Nanos.ofMillis(MAX_DOWN_MS), durationNanos);
        int nowMs = Math.toIntExact(Nanos.toMillis(run.world().nowNanos()));
        return faults.stream().map(relative -> {
            Fault.Scheduled fault = relative.at(nowMs + relative.atMs());
            return new GeneratedItem(Nanos.ofMillis(relative.atMs()), fault.toString(), () -> {
                run.onFault(Nanos.ofMillis(relative.atMs() + fault.durationMs()));
                run.cluster().inject(fault);
            });
        }).toList();
    }

    /**
     * Generates a fault for an application process. Most of these faults wait for a {@link Moment}, because the window
     * between a write and its commit is too short to hit by chance.
     */
    private GeneratedItem ofProcess(Supervisor victim, long durationNanos, RandomSource random) {
        long delayNanos = generateDelayNanos(durationNanos, random);
        long deadlineNanos = run.world().nowNanos() + durationNanos;
        Choice choice = choose(victim, random);
        String time = Report.seconds(run.world().nowNanos() + delayNanos);
        boolean needsResponse = choice.effect == Effect.LOST_RESPONSE;
        if (!needsResponse && random.nextInt(4) == 0) {
            return new GeneratedItem(delayNanos, choice.words + " at " + time,
                    () -> run.world().in(delayNanos, choice.effect.action()));
        }
        List<Moment> moments =
                needsResponse ? List.of(Moment.AFTER_SEND, Moment.AFTER_COMMIT) : OF_CLIENTS;
        Moment moment = moments.get(random.nextInt(moments.size()));
        RandomMoment when = new RandomMoment(moment);
        return new GeneratedItem(delayNanos, () -> choice.words + " " + when.words() + ", from " + time,
                () -> run.world().in(delayNanos, () -> {
                    if (run.databases().isUsedBy(victim)) {
                        when.includeDatabase(new SeededRandom(plan.seed()).fork("SQL " + delayNanos), needsResponse);
                    }
                    when.schedule(victim, choice.effect, deadlineNanos);
                }));
    }

    /** A fault's effect and description. */
    private record Choice(String words, Effect effect) {

        Choice(String words, Runnable action) {
            this(words, new Effect(action, false));
        }
    }

    private static Choice choose(Supervisor victim, RandomSource random) {
        String name = victim.name();
        long shortNanos = Nanos.ofMillis(FaultGenerator.mostlyShortMs(random, MAX_DOWN_MS));
        LongSupplier pastSession = () -> Nanos.ofMillis(victim.sessionTimeoutMs() + MAX_DOWN_MS / 2) + shortNanos;
        long outageNanos = random.nextInt(LONG_OUTAGE_ODDS) == 0 ? Nanos.ofMillis(LONG_OUTAGE_MS) : shortNanos;
        Choice crash = new Choice("crash " + name, new Effect(() -> victim.crash(shortNanos), true));
        Choice diskLoss = new Choice("lose the disk of " + name, new Effect(() -> victim.loseDisk(shortNanos), true));
        List<Choice> choices = List.of(crash, crash, victim.allowsDiskLoss() ? diskLoss : crash,
                new Choice("pause " + name + " for " + Durations.text(shortNanos), () -> victim.pause(shortNanos)),
                new Choice("pause " + name + " past its session", () -> victim.pause(pastSession.getAsLong())),
                new Choice("isolate " + name + " for " + Durations.text(outageNanos),
                        () -> victim.isolate(outageNanos)),
                new Choice("isolate " + name + " past its session", () -> victim.isolate(pastSession.getAsLong())),
                new Choice("lose the response to " + name, Effect.LOST_RESPONSE));
        return choices.get(random.nextInt(choices.size()));
    }
}
