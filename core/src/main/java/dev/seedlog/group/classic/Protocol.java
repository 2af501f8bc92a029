package dev.seedlog.group.classic;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.machine.StateBudget;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * An assignor that a member supports.
 *
 * @param name the assignor's name
 * @param metadata a copy of the member's subscription
 */
public record Protocol(String name, BufferSlice metadata) {

    private static final int OVERHEAD_BYTES = 128;

    /** A protocol whose metadata does not depend on the buffer that it was read from. */
    public static Protocol copyOf(String name, BufferSlice metadata) {
        return new Protocol(name, ClassicGroup.owned(metadata));
    }

    /** The distinct names of protocols. A client may name one twice. */
    public static Set<String> names(List<Protocol> protocols) {
        Set<String> names = new TreeSet<>();
        protocols.forEach(protocol -> names.add(protocol.name));
        return names;
    }

    /** An estimate of the heap that protocols take. */
    public static long sizeBytes(List<Protocol> protocols) {
        long sizeBytes = 0;
        for (Protocol each : protocols) {
            sizeBytes += OVERHEAD_BYTES + StateBudget.sizeBytes(each.name) + each.metadata.lengthBytes();
        }
        return sizeBytes;
    }
}
