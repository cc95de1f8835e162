package onsite.concurrency.inside;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/// Runs one test program against the submission or the reference solution. The class [#CLASS] is generated from the
/// kata; its method `program0` creates the objects and returns each thread's calls.
final class TestProgram {
    static final String CLASS = "OnsitePrograms";

    /// The name of the thread that starts after all others have ended.
    static final String AFTERWARDS = "Afterwards";

    private static final int CALLS_MAX = 1_000;

    /// How long a call may block, in virtual time, before it's interrupted.
    private static final int PATIENCE_MILLIS = 50;

    private final InstrumentedClasses classes;
    private final int number;
    private @Nullable Method shared;

    TestProgram(InstrumentedClasses classes, int number) {
        this.classes = classes;
        this.number = number;
    }

    /// One run, with the outcome of each call.
    ///
    /// @param threads the test program's threads; the submission may have started others
    /// @param calls by thread
    record Run(ControlledExecution execution, List<SimulatedThread> threads, List<List<CallRecord>> calls) {
        List<CallRecord> all() {
            return calls.stream().flatMap(List::stream).toList();
        }

        /// Threads of the program that wait forever.
        List<SimulatedThread> stuck() {
            return threads.stream()
                    .filter(worker -> !worker.finished && worker.call != null)
                    .toList();
        }
    }

    Run run(ControlledExecution execution) {
        return run(execution, null);
    }

    /// Encodes a thread and a call index as one id.
    static int id(int thread, int index) {
        return thread * CALLS_MAX + index;
    }

    static int thread(int id) {
        return id / CALLS_MAX;
    }

    static int index(int id) {
        return id % CALLS_MAX;
    }

    /// Runs calls sequentially.
    ///
    /// @param order the call ids; other calls are skipped
    Run runInOrder(List<Integer> order) {
        var execution = new ControlledExecution(new ScheduleSearch(0, false), new ContentionTracker(), null);
        execution.threads.interrupts = false;
        return run(execution, order);
    }

    private Run run(ControlledExecution execution, @Nullable List<Integer> order) {
        ControlledExecution.current = execution;
        var workers = new ArrayList<SimulatedThread>();
        var calls = new ArrayList<List<CallRecord>>();
        var position = new int[1];
        for (var thread : threads().entrySet()) {
            int index = calls.size();
            var own = new ArrayList<CallRecord>();
            thread.getValue().forEach(call -> own.add(new CallRecord(call.getKey())));
            calls.add(own);
            Runnable body = () -> {
                SimulatedThread me = workers.get(index);
                if (order == null && thread.getKey().equals(AFTERWARDS)) {
                    awaitOthers(execution, me, workers);
                }
                for (int i = 0; i < own.size(); i++) {
                    int id = id(index, i);
                    if (order != null) {
                        execution.waitUntil(
                                me, () -> position[0] < order.size() && thread(order.get(position[0])) == index);
                        if (order.get(position[0]) != id) {
                            continue;
                        }
                    }
                    make(execution, me, own.get(i), thread.getValue().get(i).getValue());
                    position[0]++;
                }
            };
            workers.add(execution.add(thread.getKey(), SimulatedThread.Kind.PROGRAM, body));
        }
        workers.forEach(worker -> worker.thread.start());
        execution.run();
        calls.forEach(TestProgram::requireNoOwnFault);
        return new Run(execution, workers, calls);
    }

    private static void requireNoOwnFault(List<CallRecord> calls) {
        for (CallRecord call : calls) {
            if (call.ownFault) {
                throw new IllegalStateException(call.result);
            }
        }
    }

    /// The results of a single-threaded run. The last call may still be blocked.
    ///
    /// @param printed the whole output
    record Alone(List<CallRecord> calls, List<String> printed) {
        /// Returns the outcomes to compare with the reference's. Exception types are ignored.
        List<String> replies() {
            return calls.stream()
                    .map(call -> !call.returned()
                            ? "waits"
                            : call.interrupted ? "interrupted" : call.threw ? "throws" : "returns " + call.result)
                    .toList();
        }

        boolean waits() {
            return !calls.isEmpty() && !calls.getLast().returned();
        }
    }

    /// Runs calls on one thread.
    ///
    /// @param order indices into the program's calls; may repeat
    /// @param interrupts whether a blocked call is interrupted, so that the next one can run
    Alone runAlone(List<Integer> order, boolean interrupts) {
        var execution = new ControlledExecution(new ScheduleSearch(0, false), new ContentionTracker(), null);
        ControlledExecution.current = execution;
        var calls = new ArrayList<CallRecord>();
        var workers = new ArrayList<SimulatedThread>();
        List<Map.Entry<String, Callable<Object>>> all =
                threads().values().stream().flatMap(List::stream).toList();
        Runnable body = () -> {
            for (int id : order) {
                var call = new CallRecord(all.get(id).getKey());
                calls.add(call);
                make(execution, workers.getFirst(), call, all.get(id).getValue());
            }
        };
        SimulatedThread worker = execution.add("T", SimulatedThread.Kind.PROGRAM, body);
        workers.add(worker);
        worker.thread.start();
        if (interrupts) {
            Runnable interruptions = () -> interruptWaiting(execution, worker, order.size());
            execution
                    .add("I", SimulatedThread.Kind.PROGRAM, interruptions)
                    .thread
                    .start();
        }
        execution.run();
        requireNoOwnFault(calls);
        return new Alone(calls, execution.printed);
    }

    /// Interrupts a thread each time it blocks.
    private static void interruptWaiting(ControlledExecution execution, SimulatedThread waiting, int times) {
        for (int i = 0; i < times && !waiting.finished; i++) {
            StaticStandIns.pause(PATIENCE_MILLIS);
            execution.threads.interrupt(StandIns.me(), waiting.thread);
        }
    }

    private static void awaitOthers(ControlledExecution execution, SimulatedThread me, List<SimulatedThread> workers) {
        List<SimulatedThread> others =
                workers.stream().filter(worker -> worker != me).toList();
        execution.waitUntil(me, () -> others.stream().allMatch(other -> other.finished));
        others.forEach(other -> me.clock.learn(other.clock));
    }

    private static void make(
            ControlledExecution execution, SimulatedThread me, CallRecord call, Callable<Object> code) {
        me.call = call;
        try {
            Object result = code.call();
            call.result = result == void.class ? "" : ValueFormatter.text(result);
        } catch (InterruptedException e) {
            call.interrupted = true;
            call.result = "InterruptedException";
        } catch (Throwable e) {
            call.threw = true;
            call.result = e instanceof AssertionError
                    ? String.valueOf(e.getMessage())
                    : e.getClass().getSimpleName();
            call.rule = e instanceof AssertionError;
            if (InternalErrorDetector.is(e)) {
                call.ownFault = true;
                call.result = ValueFormatter.text(e);
            }
        }
        execution.began(me);
        call.end = ++execution.moments;
        call.events = execution.trace == null ? 0 : execution.trace.events.size();
        execution.advances();
        me.call = null;
    }

    /// @return calls by thread, each with its source
    @SuppressWarnings("unchecked")
    private Map<String, List<Map.Entry<String, Callable<Object>>>> threads() {
        try {
            Method method = shared;
            if (method == null) {
                ClassLoader loader = classes.loader();
                method = loader.loadClass(CLASS).getDeclaredMethod("program" + number);
                method.setAccessible(true);
                shared = classes.haveState(loader) ? null : method;
            }
            return (Map<String, List<Map.Entry<String, Callable<Object>>>>) method.invoke(null);
        } catch (java.lang.reflect.InvocationTargetException e) {
            if (e.getCause() instanceof UnsupportedConstruct cause) {
                throw cause;
            }
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            throw InternalErrorDetector.is(cause) ? new IllegalStateException(cause) : new ConstructorFailed(cause);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
