package dev.seedlog.sim.mutant;

import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Most commits do not run the planted bugs, so a changed signature would break one without notice. */
class PlantableBugsTest {

    @Test
    void eachBugFitsItsMethod() {
        Stream.of(Stream.of(Mutant.values()).map(Mutant::bug),
                Stream.of(CheckBug.values()).map(CheckBug::bug),
                Stream.of(SharedCheckBug.values()).map(SharedCheckBug::bug),
                Stream.of(SingleFaultBug.values()).map(SingleFaultBug::bug),
                Stream.of(SweepBug.values()).flatMap(bug -> bug.parts().stream()),
                Stream.of(ClusterBug.values()).map(ClusterBug::bug),
                Stream.of(StoryBug.values()).map(StoryBug::bug),
                Stream.of(TransactionBug.values()).map(TransactionBug::bug))
                .flatMap(Function.identity()).distinct().forEach(MutantWorld::checkPlantable);
    }
}
