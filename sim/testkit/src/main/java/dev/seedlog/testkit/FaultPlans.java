package dev.seedlog.testkit;

import dev.seedlog.sim.replay.DeltaDebugging;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ArbitrarySupplier;
import net.jqwik.api.Shrinkable;
import net.jqwik.api.ShrinkingDistance;

/**
 * Generates fault plans for a jqwik property. jqwik shrinks the faults together with the other parameters.
 *
 * <pre>
 * &#64;Property(tries = 50)
 * void losesNothing(&#64;ForAll(supplier = FaultPlans.class) FaultPlan plan, &#64;ForAll("orders") List&lt;Order&gt;
 * orders) {     Simulator.named("shipping").topics("orders").run(plan, sim -&gt; ...); }
 * </pre>
 */
public final class FaultPlans implements ArbitrarySupplier<FaultPlan> {

    @Override
    public Arbitrary<FaultPlan> get() {
        return Arbitraries.fromGenerator(random -> new Generated(FaultPlan.of(random.nextInt(Integer.MAX_VALUE))));
    }

    /** Shrinks a plan by removing faults. The seed is kept, because a smaller seed does not give a simpler run. */
    private record Generated(FaultPlan value) implements Shrinkable<FaultPlan> {

        @Override
        public Stream<Shrinkable<FaultPlan>> shrink() {
            Stream.Builder<Shrinkable<FaultPlan>> smaller = Stream.builder();
            var search = new DeltaDebugging<>(value.numbers());
            for (; !search.proposal().isEmpty(); search.onPassed()) {
                smaller.add(new Generated(value.without(search.proposal())));
            }
            return smaller.build();
        }

        @Override
        public ShrinkingDistance distance() {
            return ShrinkingDistance.of(value.isShrunk() ? value.numbers().size() : Integer.MAX_VALUE);
        }
    }
}
