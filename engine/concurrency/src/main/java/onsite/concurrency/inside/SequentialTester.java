package onsite.concurrency.inside;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Runs single-threaded call sequences on the submission and on the reference solution, and compares the results. Finds
/// logic errors that need no concurrency.
@SuppressWarnings("ListRemoveAmbiguous") // always by index
final class SequentialTester {
    private final TestProgram submitted;
    private final TestProgram reference;
    private final boolean interrupts;

    /// @param interrupts whether a blocked call is interrupted, so that the sequence can continue
    SequentialTester(TestProgram submitted, TestProgram reference, boolean interrupts) {
        this.submitted = submitted;
        this.reference = reference;
        this.interrupts = interrupts;
    }

    /// A sequence on which the submission differs from the reference.
    ///
    /// @param steps a description of each call's outcome
    /// @param facts as in [ConcurrencyBug]
    record BrokenRule(String name, String sentence, List<String> calls, List<String> steps, List<List<String>> facts) {
        BrokenRule(String name, String sentence, List<String> calls, List<String> steps) {
            this(name, sentence, calls, steps, List.of());
        }
    }

    /// @param text such as `0 3 3 1;2 0 1 1`: calls by their position in the program
    Optional<BrokenRule> explore(String text) {
        return Stream.of(text.split(";"))
                .filter(Predicate.not(String::isEmpty))
                .map(calls -> Stream.of(calls.split(" ")).map(Integer::valueOf).toList())
                .flatMap(calls -> compare(new ArrayList<>(calls)).stream())
                .findFirst();
    }

    /// Compares one sequence. If a call blocks forever, drops it and retries, because later calls may still show a
    /// bug.
    private Optional<BrokenRule> compare(List<Integer> calls) {
        while (!calls.isEmpty()) {
            TestProgram.Alone right = right(calls);
            if (differs(right, submitted.runAlone(calls, interrupts))) {
                return Optional.of(explain(shortened(calls)));
            }
            if (!right.waits()) {
                return Optional.empty();
            }
            calls.remove(right.calls().size() - 1);
        }
        return Optional.empty();
    }

    /// Returns the reference's results. An interrupted call must have no effect, so the rest runs without it.
    private TestProgram.Alone right(List<Integer> order) {
        TestProgram.Alone made = reference.runAlone(order, false);
        if (!interrupts || !made.waits()) {
            return made;
        }
        int last = made.calls().size() - 1;
        CallRecord waiting = made.calls().get(last);
        waiting.interrupted = true;
        waiting.end = 1;
        var others = new ArrayList<>(order);
        others.remove(last);
        TestProgram.Alone rest = right(others);
        rest.calls().add(last, waiting);
        return rest;
    }

    private boolean differs(List<Integer> calls) {
        return differs(right(calls), submitted.runAlone(calls, interrupts));
    }

    private static boolean differs(TestProgram.Alone right, TestProgram.Alone actual) {
        return !right.replies().equals(actual.replies()) || !right.printed().equals(actual.printed());
    }

    /// Shrinks a sequence by dropping each call that isn't needed to show the difference.
    private List<Integer> shortened(List<Integer> calls) {
        var shorter = new ArrayList<>(calls);
        for (int i = shorter.size() - 1; i >= 0; i--) {
            Integer call = shorter.remove(i);
            if (!differs(shorter)) {
                shorter.add(i, call);
            }
        }
        return shorter;
    }

    private BrokenRule explain(List<Integer> order) {
        TestProgram.Alone right = right(order);
        TestProgram.Alone actual = submitted.runAlone(order, interrupts);
        int last = 0;
        while (last < actual.calls().size()
                && last < right.calls().size()
                && actual.replies().get(last).equals(right.replies().get(last))) {
            last++;
        }
        List<CallRecord> calls =
                actual.calls().subList(0, Math.min(last + 1, actual.calls().size()));
        List<String> texts = calls.stream().map(call -> call.text).toList();
        List<String> steps = calls.stream().map(SequentialTester::step).toList();
        if (last >= calls.size() || last >= right.calls().size()) {
            var facts = ConcurrencyBug.output(actual.printed(), right.printed());
            return new BrokenRule("Wrong output", "", texts, steps, facts);
        }
        CallRecord call = calls.getLast();
        CallRecord wanted = right.calls().get(last);
        if (call.threw && !wanted.threw) {
            return new BrokenRule("Exception", call.text + " throws " + call.result + ".", texts, steps);
        }
        String happened = call.returned() ? did(call) : " waits forever";
        String sentence = call.text + happened + expectation(call, wanted);
        return new BrokenRule(call.returned() ? "Wrong result" : "Endless wait", sentence, texts, steps);
    }

    private static String expectation(CallRecord call, CallRecord wanted) {
        if (!wanted.returned()) {
            return ", but it should wait.";
        }
        if (call.returned() && !call.interrupted) {
            return " instead of " + value(wanted) + ".";
        }
        return ", but it should return" + of(wanted) + ".";
    }

    private static String did(CallRecord call) {
        return call.interrupted ? " is interrupted" : " returns" + of(call);
    }

    private static String of(CallRecord call) {
        return call.result.isEmpty() ? "" : " " + value(call);
    }

    private static @Nullable String value(CallRecord call) {
        return call.threw || call.interrupted ? "an exception" : call.result;
    }

    private static String step(CallRecord call) {
        if (!call.returned()) {
            return "calls " + call.text + ", and waits forever";
        }
        if (call.interrupted) {
            return "waits in " + call.text + ", and is interrupted";
        }
        if (call.threw) {
            return "calls " + call.text + ", which throws " + call.result;
        }
        return call.result.isEmpty() ? "calls " + call.text : "gets " + call.result + " from " + call.text;
    }
}
