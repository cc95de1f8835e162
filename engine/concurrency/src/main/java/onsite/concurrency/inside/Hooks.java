package onsite.concurrency.inside;

import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// Callbacks that instrumented classes invoke around every action that other threads could observe. They do nothing
/// outside a run, while the program creates its objects.
///
/// Source locations are written `BoundedQueue.java:12`.
public final class Hooks {
    private static @Nullable MemoryAccess access;

    private Hooks() {}

    /// Before a field is read or written.
    ///
    /// @param owner the class's name for a static field
    public static void field(Object owner, String name, boolean isVolatile, boolean writes, String where) {
        ControlledExecution run = ControlledExecution.current;
        SimulatedThread me = run.running;
        if (me == null || owner == null) {
            return; // the access itself throws the NullPointerException
        }
        var location = new MemoryLocation(owner, name);
        var kind = isVolatile ? MemoryAccess.Kind.SHARED : MemoryAccess.Kind.PLAIN;
        var reached = new MemoryAccess(location, name, kind, writes, where);
        run.reach(me, reached);
        if (isVolatile) {
            VectorClock clock = run.clock(location);
            me.clock.learn(clock);
            run.tell(me, clock);
        }
        access = reached;
    }

    /// After a field was read.
    ///
    /// @return the value that the thread sees, which may be stale
    public static @Nullable Object read(@Nullable Object value) {
        ControlledExecution run = ControlledExecution.current;
        SimulatedThread me = run.running;
        MemoryAccess reached = access;
        if (me == null || reached == null) {
            return value;
        }
        access = null;
        StaleReadSimulator.Read read = new StaleReadSimulator.Read(value, "");
        if (reached.kind() == MemoryAccess.Kind.PLAIN) {
            read = run.memory.read(me, reached, value);
        }
        if (run.trace != null) {
            String text = ValueFormatter.shown(read.value());
            String old = read.missed().isEmpty()
                    ? ""
                    : ", an old value: it may not see the write in line "
                            + read.missed().substring(read.missed().indexOf(':') + 1);
            String name = run.trace.field(reached);
            run.trace.add(new ExecutionTrace.Event(
                    me,
                    reached.where(),
                    "reads " + name + ": " + text + old,
                    name,
                    text,
                    ExecutionTrace.Effect.READ,
                    reached.location()));
        }
        return read.value();
    }

    /// Just before a field is written.
    public static void write(@Nullable Object old, @Nullable Object value) {
        ControlledExecution run = ControlledExecution.current;
        SimulatedThread me = run.running;
        MemoryAccess reached = access;
        if (me == null || reached == null) {
            return;
        }
        access = null;
        run.changed();
        run.acts(me, reached.name(), value);
        if (reached.kind() == MemoryAccess.Kind.PLAIN) {
            run.memory.write(me, reached, old, value);
        }
        if (run.trace != null) {
            String text = ValueFormatter.shown(value);
            String name = run.trace.field(reached);
            run.trace.add(new ExecutionTrace.Event(
                    me,
                    reached.where(),
                    "writes " + name + ": " + text,
                    name,
                    text,
                    ExecutionTrace.Effect.WRITE,
                    reached.location()));
        }
    }

    /// Before an element of an array is read or written.
    public static void element(Object array, int index, boolean writes, String where) {
        ControlledExecution run = ControlledExecution.current;
        SimulatedThread me = run.running;
        if (me == null || array == null) {
            return;
        }
        var location = new MemoryLocation(array, Integer.toString(index));
        run.reach(me, new MemoryAccess(location, "[" + index + "]", MemoryAccess.Kind.SHARED, writes, where));
        run.acts(me, where, index);
        if (writes) {
            run.changed();
        }
        if (run.trace != null) {
            access = run.trace.element(location, writes, where);
        }
    }

    /// The value that was read from an element, or that is about to be written.
    public static void value(@Nullable Object value) {
        ControlledExecution run = ControlledExecution.current;
        MemoryAccess reached = access;
        access = null;
        if (run.trace == null || run.running == null || reached == null) {
            return;
        }
        boolean isBoolean = reached.location().owner() instanceof boolean[];
        String text = ValueFormatter.shown(isBoolean ? Byte.valueOf((byte) 1).equals(value) : value);
        run.trace.name(value, reached.name());
        run.trace.add(new ExecutionTrace.Event(
                run.running,
                reached.where(),
                (reached.writes() ? "writes " : "reads ") + reached.name() + ": " + text,
                reached.name(),
                text,
                reached.writes() ? ExecutionTrace.Effect.WRITE : ExecutionTrace.Effect.READ,
                reached.location()));
    }

    /// After a reference was read from a final field.
    public static void named(@Nullable Object value, String field) {
        ExecutionTrace trace = ControlledExecution.current.trace;
        if (trace != null) {
            trace.name(value, field);
        }
    }

    /// Before a method of the JDK is called on an object.
    ///
    /// @param argument the first one, null if there is none
    public static void call(Object object, String method, @Nullable Object argument, String where) {
        ControlledExecution run = ControlledExecution.current;
        SimulatedThread me = run.running;
        if (me == null || object == null) {
            return;
        }
        me.where = where;
        ThreadSafety use = ThreadSafety.of(object);
        if (use == ThreadSafety.IRRELEVANT) {
            return;
        }
        boolean writes = ThreadSafety.writes(object, method);
        MemoryLocation location = VarHandleFields.location(object, argument);
        var kind = use == ThreadSafety.UNSAFE ? MemoryAccess.Kind.UNSAFE : MemoryAccess.Kind.SHARED;
        run.reach(me, new MemoryAccess(location, method, kind, writes, where));
        me.target = object;
        me.action = method;
        switch (use) {
            case ATOMIC -> {
                me.clock.learn(run.clock(location));
                run.tell(me, run.clock(location));
            }
            case CONCURRENT -> {
                run.tell(me, run.shared);
                me.informed = true;
                if (object instanceof ReentrantLock lock && !me.locks.contains(lock)) {
                    me.locks.add(lock);
                }
                if (writes && object instanceof ConcurrentMap<?, ?>) {
                    run.waitUntil(me, () -> run.isFree(me, run.inner(object)));
                }
            }
            case SYNCHRONIZED -> {
                run.waitUntil(me, () -> run.isFree(me, object));
                run.tell(me, run.shared);
                me.informed = true;
                me.inside = object;
            }
            case UNSAFE, IRRELEVANT -> {}
        }
    }

    /// After it returned.
    ///
    /// @param value null for a void method
    public static void returned(
            @Nullable Object value,
            boolean isVoid,
            Object object,
            String method,
            @Nullable Object argument,
            String where) {
        ControlledExecution run = ControlledExecution.current;
        SimulatedThread me = run.running;
        if (me == null || object == null || ThreadSafety.of(object) == ThreadSafety.IRRELEVANT) {
            return;
        }
        boolean writes = ThreadSafety.writes(object, method);
        run.acts(me, method, value);
        if (writes && (isVoid || value != null && !value.equals(false))) {
            run.changed();
        }
        if (run.trace != null && (method.equals("readLock") || method.equals("writeLock"))) {
            // Only the next call, which locks or unlocks, is a step.
            run.trace.name(value, method + "()");
        } else if (run.trace != null) {
            run.trace.add(event(run.trace, me, value, isVoid, object, method, argument, where));
        }
    }

    private static ExecutionTrace.Event event(
            ExecutionTrace trace,
            SimulatedThread me,
            @Nullable Object value,
            boolean isVoid,
            Object object,
            String method,
            @Nullable Object argument,
            String where) {
        String name = trace.name(object);
        String call = method + "(" + (argument == null ? "" : ValueFormatter.shown(argument)) + ")";
        String full = name.isEmpty() ? call : name + "." + call;
        String result = ValueFormatter.shown(value);
        boolean atomic = ThreadSafety.of(object) == ThreadSafety.ATOMIC;
        String label = name.isEmpty() ? "" : name + ": ";
        String what;
        if (atomic && method.equals("get") && argument == null) {
            what = "reads " + label + result;
        } else if (atomic && method.equals("set")) {
            what = "writes " + label + ValueFormatter.shown(argument);
        } else if (isVoid || method.startsWith("add")) {
            what = "calls " + full;
        } else {
            what = "gets " + result + " from " + full;
        }
        ExecutionTrace.Effect effect = effectOf(object, method);
        return new ExecutionTrace.Event(
                me,
                where,
                what,
                atomic ? name : "",
                atomic ? ValueFormatter.shown(object) : "",
                effect,
                VarHandleFields.location(object, argument));
    }

    private static ExecutionTrace.Effect effectOf(Object object, String method) {
        if (!ThreadSafety.writes(object, method)) {
            return ExecutionTrace.Effect.READ;
        }
        boolean overwrites = method.equals("set") || method.startsWith("put");
        return overwrites ? ExecutionTrace.Effect.WRITE : ExecutionTrace.Effect.UPDATE;
    }

    /// After a `ThreadPoolExecutor` is created; installs our thread factory.
    public static void controlThreads(Object pool) {
        ((ThreadPoolExecutor) pool).setThreadFactory(ControlledExecution.current.threads::pooled);
    }

    public static void enter(Object object, String where) {
        ControlledExecution run = ControlledExecution.current;
        if (object == null) {
            throw new NullPointerException();
        }
        if (run.running != null) {
            run.running.where = where;
            MonitorOperations.enter(run, run.running, object, where);
        }
    }

    public static void exit(Object object) {
        ControlledExecution run = ControlledExecution.current;
        if (run.running != null) {
            MonitorOperations.exit(run, run.running, object);
        }
    }

    /// Before a call that a method of [StandIns] replaces.
    public static void at(String where) {
        SimulatedThread me = ControlledExecution.current.running;
        if (me != null) {
            me.where = where;
        }
    }

    /// Around the initialization of a class.
    public static void initializing(boolean begins) {
        SimulatedThread me = ControlledExecution.current.running;
        if (me != null) {
            me.initializing += begins ? 1 : -1;
        }
    }
}
