package dev.seedlog.simworld.disk;

import java.util.ArrayList;
import java.util.List;

/** Splits paths on a simulated disk into their components. */
public final class SimPaths {

    private SimPaths() {
    }

    public static String lastName(String path) {
        String last = "";
        int from = nameFrom(path, 0);
        while (from < path.length()) {
            int end = nameEnd(path, from);
            last = path.substring(from, end);
            from = nameFrom(path, end);
        }
        return last;
    }

    static List<String> names(String path) {
        List<String> names = new ArrayList<>();
        int from = nameFrom(path, 0);
        while (from < path.length()) {
            int end = nameEnd(path, from);
            names.add(path.substring(from, end));
            from = nameFrom(path, end);
        }
        return names;
    }

    /** The start of the next name in a path at or after {@code from}; the path's length if there is none. */
    static int nameFrom(String path, int from) {
        int at = from;
        while (at < path.length()) {
            int end = nameEnd(path, at);
            if (end > at && !(end == at + 1 && path.charAt(at) == '.')) {
                return at;
            }
            at = end + 1;
        }
        return path.length();
    }

    static int nameEnd(String path, int from) {
        int end = path.indexOf('/', from);
        return end < 0 ? path.length() : end;
    }
}
