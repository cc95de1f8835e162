package onsite.concurrency;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.concurrency.KataResult.Failed;
import onsite.concurrency.KataResult.Lock;
import onsite.concurrency.KataResult.Place;
import onsite.concurrency.KataResult.Variable;
import onsite.exercise.Evidence;

/// A failing thread interleaving, as stored in the judgement. Strings may be empty.
///
/// @param about a readable description of what the threads do

public record Interleaving(
        String about, List<Actor> threads, List<Step> steps, List<Stuck> stuck, Optional<Account> account)
        implements Evidence {
    /// The parts of the failure message, and the test program's setup and final calls.
    ///
    /// @param should the expected behavior, unless `happened` includes it
    /// @param promise the violated guarantee from the statement
    /// @param setup the code that runs before the threads start
    /// @param afterwards the calls made after all threads have ended
    /// @param headline the first sentence of `happened`
    public record Account(
            String happened,
            String should,
            String promise,
            String setup,
            List<String> afterwards,
            Optional<String> headline) {}

    /// A thread of the test program.
    ///
    /// @param calls its calls on the class under test
    public record Actor(String name, List<String> calls) {}

    /// @param line 1-based; 0 if it isn't in the submission
    /// @param what the action, to follow the line number in a sentence
    /// @param variable the variable read or written
    /// @param value the variable's value after the step
    public record Step(String thread, int line, String code, String what, String variable, String value) {}

    /// A thread that waits forever.
    ///
    /// @param lock the lock it waits for
    /// @param holder the thread that holds the lock
    public record Stuck(String thread, int line, String code, String lock, String holder) {}

    public Interleaving {
        threads = List.copyOf(threads);
        steps = List.copyOf(steps);
        stuck = List.copyOf(stuck);
    }

    static Interleaving of(Failed failed) {
        return new Interleaving(
                failed.program().about(),
                failed.program().threads().entrySet().stream()
                        .map(thread -> new Actor(thread.getKey(), thread.getValue()))
                        .toList(),
                failed.steps().stream()
                        .map(step -> new Step(
                                step.thread(),
                                step.place().line(),
                                step.place().code(),
                                step.what(),
                                step.variable().map(Variable::name).orElse(""),
                                step.variable().map(Variable::value).orElse("")))
                        .toList(),
                failed.stuck().stream()
                        .map(stuck -> {
                            Place place = stuck.place();
                            return new Stuck(
                                    stuck.thread(),
                                    place.line(),
                                    place.code(),
                                    stuck.lock().map(Lock::name).orElse(""),
                                    stuck.lock().map(Lock::holder).orElse(""));
                        })
                        .toList(),
                Optional.of(new Account(
                        failed.sentence(),
                        failed.should(),
                        failed.promise(),
                        failed.program().create(),
                        failed.program().afterwards(),
                        Optional.of(failed.headline()))));
    }

    /// A line for each step, such as `T1, line 6: reads hits: 0`.
    public String text() {
        return Stream.concat(
                        steps.stream().map(step -> text(step.thread, step.line, step.what)),
                        stuck.stream()
                                .map(each -> text(
                                        each.thread,
                                        each.line,
                                        each.holder.isEmpty()
                                                ? "waits forever"
                                                : "waits for " + lockName(each) + ", which " + each.holder + " holds")))
                .collect(Collectors.joining("\n"));
    }

    private static String lockName(Stuck stuck) {
        return stuck.lock.isEmpty() || stuck.lock.equals("this") ? "the lock" : stuck.lock;
    }

    private static String text(String thread, int line, String what) {
        return (thread.equals(Kata.Program.AFTERWARDS) ? "The test" : thread)
                + (line == 0 ? " " : ", line " + line + ": ")
                + what;
    }
}
