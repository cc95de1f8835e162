package onsite.concurrency.inside;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Checks linearizability, with the reference solution as the sequential specification; see `limits.properties`. A call
/// may block forever only if the reference would block, too.
final class SequentialSpecification {
    private final TestProgram reference;
    private final Map<List<Integer>, Answer> answers = new HashMap<>();

    SequentialSpecification(TestProgram reference) {
        this.reference = reference;
    }

    /// The reference's outcome for the last call of a sequence.
    ///
    /// @param returned false if the call blocks
    private record Answer(boolean returned, String result, List<String> printed) {}

    private Answer after(List<Integer> order) {
        Answer known = answers.get(order);
        if (known == null) {
            known = ask(order);
            answers.put(List.copyOf(order), known);
        }
        return known;
    }

    private Answer ask(List<Integer> order) {
        TestProgram.Run run = reference.runInOrder(order);
        if (order.isEmpty()) {
            return new Answer(true, "", run.execution().printed);
        }
        int last = order.getLast();
        CallRecord call = run.calls().get(TestProgram.thread(last)).get(TestProgram.index(last));
        return new Answer(call.returned(), call.result, run.execution().printed);
    }

    /// Returns the reference's output under the default schedule.
    List<String> output() {
        var execution = new ControlledExecution(new ScheduleSearch(0, false), new ContentionTracker(), null);
        return reference.run(execution).execution().printed;
    }

    boolean allows(TestProgram.Run run) {
        return new LinearizationSearch(run, Integer.MAX_VALUE, null).exists(List.of());
    }

    /// Returns the first call with a wrong result or an early return; empty if the only problem is blocking.
    Optional<CallRecord> firstWrong(TestProgram.Run run) {
        return run.all().stream()
                .filter(call -> call.returned() && !call.interrupted)
                .sorted(Comparator.comparingInt(call -> call.end))
                .filter(call -> !new LinearizationSearch(run, call.end, null).exists(List.of()))
                .findFirst();
    }

    /// Returns the allowed results of a call; empty if it should have blocked.
    Set<String> possible(TestProgram.Run run, CallRecord call) {
        var explanation = new LinearizationSearch(run, call.end, call);
        explanation.exists(List.of());
        return explanation.results;
    }

    /// Whether a call that blocks forever could return in the reference.
    boolean couldReturn(TestProgram.Run run, CallRecord call) {
        return !possible(run, call).isEmpty();
    }

    /// A search for a linearization of the calls up to some logical time. A call still pending then may or may not
    /// have taken effect.
    private final class LinearizationSearch {
        private final TestProgram.Run run;
        private final int until;
        private final @Nullable CallRecord wanted;
        private final Set<String> results = new TreeSet<>();
        private int orders;

        /// @param until the logical time; `Integer.MAX_VALUE` for the whole run
        /// @param wanted a call whose possible results are collected, whatever it returned
        LinearizationSearch(TestProgram.Run run, int until, @Nullable CallRecord wanted) {
            this.run = run;
            this.until = until == 0 ? Integer.MAX_VALUE - 1 : until;
            this.wanted = wanted;
        }

        private boolean isWhole() {
            return until == Integer.MAX_VALUE;
        }

        private boolean isOver(CallRecord call) {
            return call.returned() && call.end <= until;
        }

        boolean exists(List<Integer> order) {
            int[] position = new int[run.calls().size()];
            order.forEach(call -> position[TestProgram.thread(call)] = TestProgram.index(call) + 1);
            skipInterrupted(position);
            List<Integer> open = IntStream.range(0, position.length)
                    .filter(i -> position[i] < run.calls().get(i).size())
                    .boxed()
                    .toList();
            if (open.stream().noneMatch(i -> isOver(next(i, position)))) {
                boolean collecting = wanted != null && !wanted.returned();
                if (!collecting) {
                    return wanted == null && (!isWhole() || isEnd(order, open, position));
                }
            }
            for (int thread : open) {
                CallRecord call = next(thread, position);
                boolean mayCome = isOver(call) || !isWhole() && call.begin > 0 && call.begin <= until;
                if (!mayCome || open.stream().anyMatch(i -> next(i, position).precedes(call))) {
                    continue;
                }
                if (++orders > SearchLimits.EXPLANATIONS) {
                    return true; // too many to be sure, so we don't complain
                }
                if (continues(order, TestProgram.id(thread, position[thread]), call)) {
                    return true;
                }
            }
            return false;
        }

        private boolean continues(List<Integer> order, int id, CallRecord call) {
            List<Integer> longer = with(order, id);
            Answer answer = after(longer);
            if (!answer.returned()) {
                return false;
            }
            if (call == wanted) {
                results.add(answer.result());
                return false;
            }
            return (!isOver(call) || answer.result().equals(call.result)) && exists(longer);
        }

        private static List<Integer> with(List<Integer> order, int id) {
            var longer = new ArrayList<>(order);
            longer.add(id);
            return longer;
        }

        private CallRecord next(int thread, int[] position) {
            return run.calls().get(thread).get(position[thread]);
        }

        /// Once all returned calls are linearized, checks that the rest block in the reference too, and that
        /// the output matches.
        private boolean isEnd(List<Integer> order, List<Integer> open, int[] position) {
            boolean allWait = open.stream()
                    .filter(thread -> run.threads().get(thread).call != null)
                    .map(thread -> TestProgram.id(thread, position[thread]))
                    .noneMatch(id -> after(with(order, id)).returned());
            return allWait && after(order).printed().equals(run.execution().printed);
        }

        /// Skips interrupted calls, which have no effect.
        private void skipInterrupted(int[] position) {
            for (int i = 0; i < position.length; i++) {
                List<CallRecord> calls = run.calls().get(i);
                while (position[i] < calls.size() && calls.get(position[i]).interrupted) {
                    position[i]++;
                }
            }
        }
    }
}
