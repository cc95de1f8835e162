package onsite.explorer.inside;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Phaser;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Decides whether a run shows a bug, and classifies it.
final class Diagnosis {
    private final Specification specification;
    private final @Nullable Pattern prints;

    /// @param prints the required output, if the program specifies one; then calls only have to return, and their
    ///     results aren't checked
    Diagnosis(Specification specification, @Nullable Pattern prints) {
        this.specification = specification;
        this.prints = prints;
    }

    /// Whether a run shows a bug. Much faster than [#explain(Program.Run)].
    boolean isWrong(Program.Run run) {
        return run.all().stream().anyMatch(call -> call.rule)
                || (prints == null
                        ? !specification.allows(run)
                        : !run.stuck().isEmpty()
                                || run.all().stream().anyMatch(call -> call.threw)
                                || !prints.matcher(printed(run)).matches());
    }

    private static String printed(Program.Run run) {
        return String.join(" ", run.execution().printed);
    }

    /// @param run a failing run with a trace
    Finding explain(Program.Run run) {
        for (Call call : run.all()) {
            if (call.rule) {
                return new Finding("Broken rule", call.result, run, List.of());
            }
        }
        Optional<Call> wrong = prints == null
                ? specification.firstWrong(run)
                : run.all().stream().filter(call -> call.threw).findFirst();
        if (wrong.isPresent()) {
            return wrongCall(run, wrong.get()).with(blamed(run, wrong.get()));
        }
        List<Worker> stuck = run.stuck().stream()
                .filter(worker -> prints != null || worker.call != null && specification.couldReturn(run, worker.call))
                .toList();
        if (!stuck.isEmpty()) {
            Finding finding = stuck(run, stuck);
            var facts = new ArrayList<>(blamed(run, Objects.requireNonNull(stuck.getFirst().call)));
            facts.add(meetings(run));
            if (prints != null && !run.execution().printed.isEmpty()) {
                facts.addAll(Finding.output(run.execution().printed, specification.output()));
            }
            return finding.with(facts);
        }
        return new Finding("Wrong output", "", run, List.of())
                .with(Finding.output(run.execution().printed, specification.output()));
    }

    /// Builds the `meetings` output line: the threads waiting at a barrier of the test.
    private static List<String> meetings(Program.Run run) {
        var fact = new ArrayList<>(List.of("meetings"));
        var barriers = new ArrayList<Phaser>();
        for (Worker worker : run.execution().workers) {
            if (!worker.finished
                    && worker.target instanceof Phaser barrier
                    && worker.action.equals("arriveAndAwaitAdvance")
                    && barrier.getArrivedParties() > 0
                    && worker.where.startsWith(Program.CLASS)) {
                barriers.add(barrier);
                fact.addAll(List.of(worker.name, "" + barriers.indexOf(barrier), "" + barrier.getRegisteredParties()));
            }
        }
        return fact;
    }

    /// Builds the `blamed` and `earlier` output lines: the wrong call, its allowed results, and the calls before it.
    private List<List<String>> blamed(Program.Run run, Call call) {
        int thread = 0;
        while (!run.calls().get(thread).contains(call)) {
            thread++;
        }
        int index = run.calls().get(thread).indexOf(call);
        var fact = new ArrayList<>(List.of("blamed", run.threads().get(thread).name, "" + index));
        if (prints == null) {
            fact.addAll(rightResults(run, call));
        }
        return List.of(fact, earlier(run, call));
    }

    /// Builds the `earlier` output line: the calls that returned before this one, in order.
    private static List<String> earlier(Program.Run run, Call call) {
        var fields = new TreeMap<Integer, List<String>>();
        for (int thread = 0; thread < run.calls().size(); thread++) {
            List<Call> calls = run.calls().get(thread);
            for (int index = 0; index < calls.size(); index++) {
                Call each = calls.get(index);
                if (each.returned() && !each.threw && !each.interrupted && (!call.returned() || each.end < call.end)) {
                    fields.put(each.end, List.of(run.threads().get(thread).name, "" + index, each.result));
                }
            }
        }
        var fact = new ArrayList<>(List.of("earlier"));
        fields.values().forEach(fact::addAll);
        return fact;
    }

    /// Returns the results that would be consistent with all earlier calls; none if the call should have blocked.
    private List<String> rightResults(Program.Run run, Call call) {
        var results = new ArrayList<>(specification.possible(run, call));
        if (call.returned() && !call.threw && !call.interrupted) {
            String actual = call.result;
            results.removeIf(result -> {
                call.result = result;
                return specification.firstWrong(run).equals(Optional.of(call));
            });
            call.result = actual;
        }
        return results;
    }

    private static Finding livelock(Program.Run run) {
        if (run.execution().trace != null) {
            run.execution().trace.endAt(Limits.LIVELOCK_EVENTS);
        }
        List<String> busy = run.stuck().stream().map(worker -> worker.name).toList();
        return new Finding("Livelock", join(busy) + " keep running, but never get anywhere.", run, List.of());
    }

    private Finding wrongCall(Program.Run run, Call call) {
        String name = named(run, call);
        if (run.execution().trace != null) {
            run.execution().trace.endAt(call.events);
        }
        if (call.threw) {
            return new Finding("Exception", name + " throws " + call.result + ".", run, List.of());
        }
        List<String> right = rightResults(run, call);
        String did =
                call.interrupted ? " is interrupted" : call.result.isEmpty() ? " returns" : " returns " + call.result;
        if (right.isEmpty()) {
            return new Finding("Early return", name + did + ", but it should wait.", run, List.of());
        }
        String sentence = call.interrupted || call.result.isEmpty()
                ? did + ", but it should return normally."
                : did + " instead of " + String.join(" or ", right) + ".";
        return new Finding(losesUpdate(run) ? "Lost update" : "Wrong result", name + sentence, run, List.of());
    }

    private Finding stuck(Program.Run run, List<Worker> stuck) {
        if (run.execution().livelocked()) {
            return livelock(run);
        }
        List<Worker> cycle = cycle(run, stuck);
        if (!cycle.isEmpty()) {
            String who = cycle.stream()
                    .map(worker -> worker.name + " waits for " + holder(run, worker).name)
                    .collect(Collectors.joining(", and "));
            return new Finding("Deadlock", who + ".", run, cycle);
        }
        for (Worker worker : stuck) {
            Worker holder = Locks.holder(run.execution(), worker);
            if (holder != null) {
                String sentence = "%s waits for a lock held by %s, and %s waits forever."
                        .formatted(worker.name, holder.name, holder.name);
                return new Finding("Deadlock", sentence, run, run.stuck());
            }
        }
        boolean spins = stuck.stream().anyMatch(worker -> worker.rests > 0);
        String names = join(stuck.stream().map(Diagnosis::name).toList());
        boolean one = stuck.size() == 1;
        String waits = names + (one ? " waits" : " wait") + " forever.";
        if (losesUpdate(run)) {
            return new Finding("Lost update", waits, run, run.stuck());
        }
        return spins
                ? new Finding(
                        "Endless loop",
                        names + (one ? " never leaves its loop." : " never leave their loops."),
                        run,
                        run.stuck())
                : new Finding("Endless wait", waits, run, run.stuck());
    }

    private static String name(Worker stuck) {
        return stuck.name.equals(Program.AFTERWARDS) && stuck.call != null ? stuck.call.text : stuck.name;
    }

    private static Worker holder(Program.Run run, Worker waiting) {
        Worker holder = Locks.holder(run.execution(), waiting);
        if (holder == null) {
            throw new IllegalStateException(waiting.name + " waits for nobody");
        }
        return holder;
    }

    /// Finds a deadlock cycle: threads that each wait for a lock held by the next.
    private static List<Worker> cycle(Program.Run run, List<Worker> stuck) {
        for (Worker first : stuck) {
            var seen = new ArrayList<Worker>();
            Worker next = first;
            while (next != null && !seen.contains(next)) {
                seen.add(next);
                next = Locks.holder(run.execution(), next);
            }
            if (next != null && seen.size() > 1) {
                return seen.subList(seen.indexOf(next), seen.size());
            }
        }
        return List.of();
    }

    private static String named(Program.Run run, Call call) {
        for (int i = 0; i < run.calls().size(); i++) {
            if (run.calls().get(i).contains(call)) {
                String thread = run.threads().get(i).name;
                return thread.equals(Program.AFTERWARDS) ? call.text : thread + "'s " + call.text;
            }
        }
        throw new IllegalArgumentException(call.text);
    }

    static String join(List<String> names) {
        int last = names.size() - 1;
        return last < 1
                ? String.join("", names)
                : String.join(", ", names.subList(0, last)) + " and " + names.get(last);
    }

    /// Detects a lost update: a thread reads, another writes, and the first overwrites that.
    private static boolean losesUpdate(Program.Run run) {
        Trace trace = run.execution().trace;
        List<Trace.Event> events = trace == null ? List.of() : trace.events;
        for (int i = 0; i < events.size(); i++) {
            Trace.Event write = events.get(i);
            if (write.effect() != Trace.Effect.WRITE) {
                continue;
            }
            var others = new HashSet<Worker>();
            for (int j = i - 1; j >= 0; j--) {
                Trace.Event earlier = events.get(j);
                if (earlier.effect() == Trace.Effect.NONE || !Objects.equals(write.location(), earlier.location())) {
                    continue;
                }
                if (earlier.thread() == write.thread()) {
                    if (earlier.effect() == Trace.Effect.READ && !others.isEmpty()) {
                        return true;
                    }
                    break;
                }
                if (earlier.effect() != Trace.Effect.READ) {
                    others.add(earlier.thread());
                }
            }
        }
        return false;
    }
}
