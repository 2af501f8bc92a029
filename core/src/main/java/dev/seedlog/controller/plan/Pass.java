package dev.seedlog.controller.plan;

import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * One phase of computing a partition reassignment plan. A phase runs in small steps, and can be paused after each step.
 */
@FunctionalInterface
interface Pass {
    Pass NONE = () -> false;

    /** Does a short piece of work. Returns false, without doing any, when the pass is over. */
    boolean step();

    /** A pass with one step for each item. */
    static <T> Pass forEach(Iterable<T> items, Consumer<T> action) {
        return nested(items, item -> {
            action.accept(item);
            return NONE;
        });
    }

    /** Runs one pass per item, in order. Each pass is created only after the previous pass has finished. */
    static <T> Pass nested(Iterable<T> items, Function<T, Pass> passOf) {
        Iterator<T> rest = items.iterator();
        return new Pass() {
            private Pass current = NONE;

            @Override
            public boolean step() {
                if (current.step()) {
                    return true;
                }
                boolean hasNext = rest.hasNext();
                current = hasNext ? passOf.apply(rest.next()) : NONE;
                return hasNext;
            }
        };
    }

    /** These passes, one after the other. */
    static Pass sequence(List<Supplier<Pass>> passes) {
        return nested(passes, Supplier::get);
    }
}
