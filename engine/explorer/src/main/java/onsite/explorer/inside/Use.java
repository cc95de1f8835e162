package onsite.explorer.inside;

import java.lang.invoke.VarHandle;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/// How threads may use an object of the JDK.
enum Use {
    /// An atomic variable.
    ATOMIC,
    /// Anything else of `java.util.concurrent`.
    CONCURRENT,
    /// It locks itself, like `Collections.synchronizedList`.
    SYNCHRONIZED,
    /// Only one thread may use it at a time, unless all of them read.
    UNSAFE,
    /// It never changes, or nobody shares it.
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

    static Use of(Object object) {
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
        // Immutable, unmodifiable and empty collections, and views such as a map's keys
        boolean itself = !name.contains("$") && !name.contains("Immutable");
        return container && itself ? UNSAFE : IRRELEVANT;
    }

    /// The class of the JDK that it belongs to, or that its own class extends.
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

    /// Whether reading changes it: a `LinkedHashMap` can keep its entries in the order of access.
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
