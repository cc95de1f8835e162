package onsite.concurrency.inside;

import java.lang.invoke.VarHandle;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;

/// Maps each [VarHandle] of a submission to the field that it accesses.
final class VarHandleFields {
    private static final Map<VarHandle, String> FIELDS = Collections.synchronizedMap(new WeakHashMap<>());

    private VarHandleFields() {}

    static VarHandle named(VarHandle handle, String field) {
        FIELDS.put(handle, field);
        return handle;
    }

    /// Returns the memory location that a JDK method call accesses.
    ///
    /// @param argument the first argument; for a handle, the object that has the field
    static MemoryLocation location(Object object, @Nullable Object argument) {
        if (argument != null && object instanceof VarHandle handle) {
            String field = FIELDS.get(handle);
            if (field != null) {
                return new MemoryLocation(argument, field);
            }
        }
        return new MemoryLocation(object, "");
    }
}
