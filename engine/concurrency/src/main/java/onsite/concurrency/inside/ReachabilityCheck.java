package onsite.concurrency.inside;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// Checks whether a value is still reachable from the submission's objects, to detect leaks. Follows JDK collections,
/// but not the fields of other JDK objects.
final class ReachabilityCheck {
    private final Object wanted;
    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());

    ReachabilityCheck(Object wanted) {
        this.wanted = wanted;
    }

    boolean from(@Nullable Object start) {
        if (start == null || !seen.add(start)) {
            return false;
        }
        return start.equals(wanted)
                || switch (start) {
                    case Object[] all -> anyOf(java.util.Arrays.asList(all));
                    case Map<?, ?> map -> anyOf(map.keySet()) || anyOf(map.values());
                    case Iterable<?> all -> anyOf(all);
                    case AtomicReference<?> reference -> from(reference.get());
                    default -> fromFields(start);
                };
    }

    private boolean anyOf(Iterable<?> all) {
        for (Object each : all) {
            if (from(each)) {
                return true;
            }
        }
        return false;
    }

    private boolean fromFields(Object object) {
        for (Class<?> type = object.getClass();
                type != null && type.getClassLoader() != null;
                type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers())
                        && !field.getType().isPrimitive()
                        && from(valueOf(field, object))) {
                    return true;
                }
            }
        }
        return false;
    }

    private static @Nullable Object valueOf(Field field, Object object) {
        try {
            field.setAccessible(true);
            return field.get(object);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }
}
