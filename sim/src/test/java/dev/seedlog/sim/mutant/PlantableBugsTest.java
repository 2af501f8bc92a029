package dev.seedlog.sim.mutant;

import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Most commits do not run the planted bugs, so a changed signature would break one without notice. */
class PlantableBugsTest {

    @Test
    void eachBugFitsItsMethod() {
        Stream.concat(Plant.bugs().map(Map.Entry::getValue),
                Stream.of(SweepBug.values()).flatMap(bug -> bug.parts().stream())).distinct()
                .forEach(MutantWorld::checkPlantable);
    }
}
