package onsite.explorer.inside;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/// Runs one test program against the submission or the reference solution. The class [#CLASS] is generated from the
/// kata; its method `program0` creates the objects and returns each thread's calls.
final class Program {
    static final String CLASS = "OnsitePrograms";

    /// The name of the thread that starts after all others have ended.
    static final String AFTERWARDS = "Afterwards";

    private static final int CALLS_MAX = 1_000;

    /// How long a call may block, in virtual time, before it's interrupted.
    private static final int PATIENCE_MILLIS = 50;

    private final Classes classes;
    private final int number;
    private @Nullable Method shared;

    Program(Classes classes, int number) {
        this.classes = classes;
        this.number = number;
    }

    /// One run, with the outcome of each call.
    ///
    /// @param threads the test program's threads; the submission may have started others
    /// @param calls by thread
    record Run(Execution execution, List<Worker> threads, List<List<Call>> calls) {
        List<Call> all() {
            return calls.stream().flatMap(List::stream).toList();
        }

        /// Threads of the program that wait forever.
        List<Worker> stuck() {
            return threads.stream()
                    .filter(worker -> !worker.finished && worker.call != null)
                    .toList();
        }
    }

    Run run(Execution execution) {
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
        var execution = new Execution(new Search(0, false), new Contention(), null);
        execution.threads.interrupts = false;
        return run(execution, order);
    }

    private Run run(Execution execution, @Nullable List<Integer> order) {
        Execution.current = execution;
        var workers = new ArrayList<Worker>();
        var calls = new ArrayList<List<Call>>();
        var position = new int[1];
        for (var thread : threads().entrySet()) {
            int index = calls.size();
            var own = new ArrayList<Call>();
            thread.getValue().forEach(call -> own.add(new Call(call.getKey())));
            calls.add(own);
            Runnable body = () -> {
                Worker me = workers.get(index);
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
            workers.add(execution.add(thread.getKey(), Worker.Kind.PROGRAM, body));
        }
        workers.forEach(worker -> worker.thread.start());
        execution.run();
        calls.forEach(Program::requireNoOwnFault);
        return new Run(execution, workers, calls);
    }

    private static void requireNoOwnFault(List<Call> calls) {
        for (Call call : calls) {
            if (call.ownFault) {
                throw new IllegalStateException(call.result);
            }
        }
    }

    /// The results of a single-threaded run. The last call may still be blocked.
    ///
    /// @param printed the whole output
    record Alone(List<Call> calls, List<String> printed) {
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
        var execution = new Execution(new Search(0, false), new Contention(), null);
        Execution.current = execution;
        var calls = new ArrayList<Call>();
        var workers = new ArrayList<Worker>();
        List<Map.Entry<String, Callable<Object>>> all =
                threads().values().stream().flatMap(List::stream).toList();
        Runnable body = () -> {
            for (int id : order) {
                var call = new Call(all.get(id).getKey());
                calls.add(call);
                make(execution, workers.getFirst(), call, all.get(id).getValue());
            }
        };
        Worker worker = execution.add("T", Worker.Kind.PROGRAM, body);
        workers.add(worker);
        worker.thread.start();
        if (interrupts) {
            Runnable interruptions = () -> interruptWaiting(execution, worker, order.size());
            execution.add("I", Worker.Kind.PROGRAM, interruptions).thread.start();
        }
        execution.run();
        requireNoOwnFault(calls);
        return new Alone(calls, execution.printed);
    }

    /// Interrupts a thread each time it blocks.
    private static void interruptWaiting(Execution execution, Worker waiting, int times) {
        for (int i = 0; i < times && !waiting.finished; i++) {
            StaticStandIns.pause(PATIENCE_MILLIS);
            execution.threads.interrupt(StandIns.me(), waiting.thread);
        }
    }

    private static void awaitOthers(Execution execution, Worker me, List<Worker> workers) {
        List<Worker> others = workers.stream().filter(worker -> worker != me).toList();
        execution.waitUntil(me, () -> others.stream().allMatch(other -> other.finished));
        others.forEach(other -> me.clock.learn(other.clock));
    }

    private static void make(Execution execution, Worker me, Call call, Callable<Object> code) {
        me.call = call;
        try {
            Object result = code.call();
            call.result = result == void.class ? "" : Values.text(result);
        } catch (InterruptedException e) {
            call.interrupted = true;
            call.result = "InterruptedException";
        } catch (Throwable e) {
            call.threw = true;
            call.result = e instanceof AssertionError
                    ? String.valueOf(e.getMessage())
                    : e.getClass().getSimpleName();
            call.rule = e instanceof AssertionError;
            if (OwnFault.is(e)) {
                call.ownFault = true;
                call.result = Values.text(e);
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
            if (e.getCause() instanceof Unsupported cause) {
                throw cause;
            }
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            throw OwnFault.is(cause) ? new IllegalStateException(cause) : new ConstructorFailed(cause);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
