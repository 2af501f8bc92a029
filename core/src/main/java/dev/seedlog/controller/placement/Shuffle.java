package dev.seedlog.controller.placement;

import dev.seedlog.env.RandomSource;
import java.util.Collections;
import java.util.List;

/** Shuffles a list uniformly (Fisher and Yates). */
final class Shuffle {

    private Shuffle() {
    }

    static void shuffle(List<?> list, RandomSource random) {
        for (int i = list.size() - 1; i > 0; i--) {
            Collections.swap(list, i, random.nextInt(i + 1));
        }
    }
}
