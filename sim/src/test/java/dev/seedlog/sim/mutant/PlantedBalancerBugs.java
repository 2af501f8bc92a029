package dev.seedlog.sim.mutant;

import dev.seedlog.controller.plan.Availability;
import dev.seedlog.metadata.BalancerImage;
import dev.seedlog.metadata.ConfigsImage;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import net.bytebuddy.asm.Advice;

/** The code of mutants in the balancer; see {@link PlantedBugs}. */
final class PlantedBalancerBugs {

    private PlantedBalancerBugs() {
    }

    static final class OpenInABalance {
        private OpenInABalance() {
        }

        @Advice.OnMethodExit
        static void exit(@Advice.FieldValue("state") BalancerImage state,
                @Advice.Return(readOnly = false) Availability availability) {
            if (availability == Availability.LEAVING && state.isBalanceRequested()) {
                availability = Availability.OPEN;
            }
        }
    }

    static final class CompletedAtOnce {
        private CompletedAtOnce() {
        }

        @Advice.OnMethodEnter
        static void enter(@Advice.FieldValue("isr") List<Integer> isr,
                @Advice.FieldValue(value = "replicas", readOnly = false) List<Integer> replicas,
                @Advice.FieldValue(value = "removing", readOnly = false) List<Integer> removing,
                @Advice.FieldValue(value = "adding", readOnly = false) List<Integer> adding) {
            if (!adding.isEmpty() && removing.size() == 1 && !isr.contains(removing.get(0))) {
                replicas = new ArrayList<>(replicas);
                replicas.removeAll(removing);
                removing = List.of();
                adding = List.of();
            }
        }
    }

    static final class AnyRateOwned {
        private AnyRateOwned() {
        }

        @Advice.OnMethodEnter
        static void enter(@Advice.FieldValue("configs") ConfigsImage configs,
                @Advice.Argument(0) BalancerImage.Setting setting,
                @Advice.Argument(value = 1, readOnly = false) String owned) {
            owned = configs.value(setting.resource(), setting.key());
        }
    }

    static final class NoBrokerLeadsLast {
        private NoBrokerLeadsLast() {
        }

        @Advice.OnMethodEnter
        static void enter(@Advice.FieldValue("leadsLast") IntPredicate initial,
                @Advice.Argument(value = 0, readOnly = false) IntPredicate isInMaintenance) {
            isInMaintenance = initial;
        }
    }
}
