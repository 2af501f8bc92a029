package dev.seedlog.sim.mutant;

/**
 * A bug to plant.
 *
 * @param className the class that is wrong
 * @param method the method of it that is wrong, and how many parameters it has: {@code name/parameters}
 * @param advice what is woven into it: one of {@link PlantedBugs}
 */
record Bug(String className, String method, Class<?> advice) {

    /** Rejects a class that does not exist: nothing would be planted, and nothing found. */
    Bug {
        if (Bug.class.getResource("/" + className.replace('.', '/') + ".class") == null) {
            throw new IllegalArgumentException("a bug is planted in " + className + ", which does not exist");
        }
    }

    /** A bug in a class, whose name begins after {@code dev.seedlog}. */
    static Bug in(String className, String method, Class<?> advice) {
        return new Bug("dev.seedlog." + className, method, advice);
    }
}
