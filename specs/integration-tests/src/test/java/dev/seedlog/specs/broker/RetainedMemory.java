package dev.seedlog.specs.broker;

import dev.seedlog.env.Connection;
import dev.seedlog.sim.driver.ClusterDriver;
import java.lang.ref.Reference;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.BitUtil;
import org.agrona.UnsafeApi;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * The memory that the nodes of a cluster keep reachable, on and off the heap. Unlike {@link UsedHeap}, it leaves out
 * simulated disks, the object store (including the upload parts that it has received) and the oracle, and it names the
 * objects that hold a buffer. Sizes assume compressed references.
 */
public final class RetainedMemory {
    private static final Pattern OUTSIDE = Pattern.compile("dev.seedlog.(specs\\..*|sim\\.(oracle|report)\\..*"
            + "|sim.driver.Wire.*|simworld.disk.(SimDisk|SimFile|SimDirectory|TurnJournal)"
            + "|simworld.store.SimObjectStore(\\$Parts)?)");
    private static final int HEADER_BYTES = 12;
    private static final int ARRAY_HEADER_BYTES = 16;
    private static final int SHOWN_HOLDERS = 8;
    private static final int MAX_CHAIN_LENGTH = 30;

    private final Map<Class<?>, Layout> layouts = new HashMap<>();
    private final Map<Object, Object> holders = new IdentityHashMap<>();
    private final Deque<Object> unvisited = new ArrayDeque<>();
    private final Predicate<Object> isExcluded;
    private long bytes;
    private long directBytes;
    private int longestCollection;

    private record Layout(long sizeBytes, List<Long> references) {
    }

    /** Measures a cluster whose nodes are quiet. */
    public RetainedMemory(ClusterDriver cluster) {
        this(cluster, any -> false);
    }

    /** Measures a cluster without the matching objects, and without everything that only they refer to. */
    public RetainedMemory(ClusterDriver cluster, Predicate<Object> isExcluded) {
        this.isExcluded = isExcluded;
        reach(cluster, null);
        while (!unvisited.isEmpty()) {
            visit(unvisited.poll());
        }
    }

    public long bytes() {
        return bytes;
    }

    /** The part of {@link #bytes} that is in direct buffers. */
    public long directBytes() {
        return directBytes;
    }

    /** The number of elements in the longest queue or other collection. */
    public int longestCollection() {
        return longestCollection;
    }

    /** Names the chains of Seedlog classes that keep the most objects and buffers reachable. */
    public List<String> largestHolders() {
        Map<String, Long> sizes = new HashMap<>();
        for (Object each : holders.keySet()) {
            String chain = Stream.iterate(each, Objects::nonNull, holders::get).limit(MAX_CHAIN_LENGTH)
                    .map(Object::getClass).filter(type -> type.getName().startsWith("dev.seedlog") && !type.isHidden())
                    .limit(SHOWN_HOLDERS).map(Class::getSimpleName).collect(Collectors.joining(" < "));
            sizes.merge(chain, layoutOf(each).sizeBytes + bufferBytes(each), Long::sum);
        }
        return sizes.entrySet().stream().sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .limit(SHOWN_HOLDERS).map(entry -> (entry.getValue() >> 10) + " KiB: " + entry.getKey()).toList();
    }

    /** Describes the buffers of at least this size, each with the chain of its holders. */
    public List<String> buffersOf(int minBytes) {
        return holders.keySet().stream().filter(each -> bufferBytes(each) >= minBytes)
                .map(each -> bufferBytes(each) + " bytes: " + Stream.iterate(each, Objects::nonNull, holders::get)
                        .limit(SHOWN_HOLDERS).map(holder -> holder.getClass().getSimpleName())
                        .collect(Collectors.joining(" < ")))
                .distinct().sorted().toList();
    }

    private long bufferBytes(Object object) {
        if (object instanceof ByteBuffer buffer && buffer.isDirect()) {
            boolean isView = layoutOf(buffer).references.stream()
                    .anyMatch(offset -> UnsafeApi.getReference(buffer, offset) instanceof ByteBuffer);
            return isView ? 0 : buffer.capacity();
        }
        return object instanceof byte[] array ? array.length : 0;
    }

    private void reach(Object object, Object holder) {
        if (object != null && !holders.containsKey(object) && !isExcluded.test(object)) {
            holders.put(object, holder);
            unvisited.add(object);
        }
    }

    private void visit(Object object) {
        if (object.getClass().isArray()) {
            int contentBytes = Array.getLength(object) * UnsafeApi.arrayIndexScale(object.getClass());
            bytes += BitUtil.align(ARRAY_HEADER_BYTES + contentBytes, Long.BYTES);
            if (object instanceof Object[] elements) {
                Arrays.stream(elements).forEach(element -> reach(element, object));
            }
        } else {
            Layout layout = layoutOf(object);
            bytes += layout.sizeBytes + bufferBytes(object);
            directBytes += bufferBytes(object);
            longestCollection = Math.max(longestCollection, elementCount(object));
            layout.references.forEach(offset -> reach(UnsafeApi.getReference(object, offset), object));
        }
    }

    /** Views are left out, because asking a stale view for its size can fail. */
    private static int elementCount(Object object) {
        if (object instanceof ArrayDeque || object instanceof ArrayList) {
            return ((Collection<?>) object).size();
        }
        return object instanceof HashMap || object instanceof TreeMap || object instanceof Long2ObjectHashMap
                ? ((Map<?, ?>) object).size() : 0;
    }

    /** Received bytes that a node has not read yet would be in a socket buffer. */
    private static boolean isInKernel(Field field) {
        return field.getName().equals("unread") && Connection.class.isAssignableFrom(field.getDeclaringClass());
    }

    private Layout layoutOf(Object object) {
        return layouts.computeIfAbsent(object.getClass(), RetainedMemory::layout);
    }

    private static Layout layout(Class<?> type) {
        if (OUTSIDE.matcher(type.getName()).matches()
                || Stream.of(Class.class, ClassLoader.class, ThreadGroup.class, Reference.class)
                        .anyMatch(shared -> shared.isAssignableFrom(type))) {
            return new Layout(0, List.of());
        }
        long end = HEADER_BYTES;
        List<Long> references = new ArrayList<>();
        for (Class<?> owner = type; owner != null; owner = owner.getSuperclass()) {
            for (Field field : owner.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers())) {
                    long offset = UnsafeApi.objectFieldOffset(field);
                    end = Math.max(end, offset + 1);
                    if (!field.getType().isPrimitive() && !isInKernel(field)) {
                        references.add(offset);
                    }
                }
            }
        }
        return new Layout(BitUtil.align(end, Long.BYTES), references);
    }
}
