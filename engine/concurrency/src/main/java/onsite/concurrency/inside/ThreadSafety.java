package onsite.concurrency.inside;

import java.lang.invoke.VarHandle;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/// The thread safety of a JDK object.
enum ThreadSafety {
    /// An atomic variable.
    ATOMIC,
    /// Any other class of `java.util.concurrent`.
    CONCURRENT,
    /// Internally synchronized, like `Collections.synchronizedList`.
    SYNCHRONIZED,
    /// Not thread-safe: only concurrent reads are allowed.
    UNSAFE,
    /// Not tracked: it's immutable, or isn't shared.
    IRRELEVANT;

    private static final Set<String> READS =
            Set.of("get getOrDefault getFirst getLast contains containsAll containsKey containsValue".split(" "));
    private static final Set<String> OTHER_READS =
            Set.of(("isEmpty size length peek peekFirst peekLast element first last firstKey lastKey"
                            + " firstEntry lastEntry indexOf lastIndexOf iterator keySet values"
                            + " entrySet stream forEach toString hashCode equals toArray charAt"
                            + " floorKey ceilingKey lowerKey higherKey floorEntry ceilingEntry"
                            + " lowerEntry higherEntry headMap tailMap subMap headSet tailSet"
                            + " subList nextSetBit cardinality intValue longValue getPlain"
                            + " getAcquire getVolatile getOpaque sum getCount availablePermits isLocked isDone"
                            + " isShutdown isTerminated isCancelled isHeldByCurrentThread")
                    .split(" "));

    static ThreadSafety of(Object object) {
        String name = typeOf(object).getName();
        if (name.startsWith("java.util.concurrent.atomic.") || object instanceof VarHandle) {
            return ATOMIC;
        }
        if (name.startsWith("java.util.concurrent.")) {
            return CONCURRENT;
        }
        if (name.startsWith("java.util.Collections$Synchronized")
                || Set.of("java.util.Vector", "java.util.Stack", "java.util.Hashtable")
                        .contains(name)
                || name.equals("java.lang.StringBuffer")) {
            return SYNCHRONIZED;
        }
        boolean container = object instanceof Collection
                || object instanceof Map
                || name.equals("java.util.BitSet")
                || name.equals("java.lang.StringBuilder");
        // Excludes immutable, unmodifiable and empty collections, and views such as a map's keys.
        boolean itself = !name.contains("$") && !name.contains("Immutable");
        return container && itself ? UNSAFE : IRRELEVANT;
    }

    /// Returns the object's class, or its nearest JDK superclass.
    static Class<?> typeOf(Object object) {
        Class<?> type = object.getClass();
        while (!type.getName().startsWith("java.") && type.getSuperclass() != null) {
            type = type.getSuperclass();
        }
        return type;
    }

    static boolean writes(Object object, String method) {
        return !READS.contains(method) && !OTHER_READS.contains(method) || method.equals("get") && reorders(object);
    }

    /// Whether reads modify it, as in an access-ordered `LinkedHashMap`.
    static boolean reorders(Object object) {
        if (!(object instanceof LinkedHashMap<?, ?>)) {
            return false;
        }
        try {
            var field = LinkedHashMap.class.getDeclaredField("accessOrder");
            field.setAccessible(true);
            return field.getBoolean(object);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this JDK has another LinkedHashMap", e);
        }
    }
}
