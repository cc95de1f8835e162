package onsite.explorer;

import java.util.List;
import java.util.Optional;
import onsite.exercise.Judgement.CompilerMessage;

/// What became of a submission.
public sealed interface KataResult {

    /// @param orders of threads that were tried
    record Passed(int orders) implements KataResult {}

    /// It doesn't compile, or doesn't have the methods that the kata asks for.
    ///
    /// @param messages at least one
    record Rejected(List<CompilerMessage> messages) implements KataResult {
        public Rejected {
            messages = List.copyOf(messages);
        }
    }

    /// We can't tell whether it's right, which is no verdict on it.
    ///
    /// @param reason a sentence for the candidate
    record Undecided(String reason) implements KataResult {
        /// @param error of our test program or scheduler
        static Undecided ownFault(String error) {
            return new Undecided("Onsite failed while it was testing your class, so there's no verdict. The bug"
                    + " is in Onsite, not in your code: "
                    + error);
        }
    }

    /// An order of threads shows a bug.
    ///
    /// @param name in a few words, such as `Deadlock`
    /// @param sentence what happened
    /// @param should what should have happened; empty if the sentence says it
    /// @param promise of the statement that it breaks; empty if the kata names none
    /// @param steps the shortest order that shows it
    /// @param stuck threads that wait forever
    record Failed(
            String name,
            String sentence,
            String should,
            String promise,
            Kata.Program program,
            List<Step> steps,
            List<Stuck> stuck)
            implements KataResult {
        public Failed {
            steps = List.copyOf(steps);
            stuck = List.copyOf(stuck);
        }

        /// What happened, what should have happened, and the promise.
        String message() {
            return (sentence + " " + should).strip()
                    + (promise.isEmpty() ? "" : " Broken promise: \"" + promise + "\"").replace('\n', ' ');
        }
    }

    /// @param line of the file, from 1; 0 if it isn't in one
    /// @param code what is on this line
    record Place(String file, int line, String code) {}

    /// @param thread such as `P`
    /// @param what completes a sentence that begins with the thread or the line: `reads count: 0`
    /// @param variable that was read or written, with its value after this step
    record Step(String thread, Place place, String what, Optional<Variable> variable) {}

    record Variable(String name, String value) {}

    /// @param action the method that doesn't return, such as `wait`, or `lock`
    /// @param lock that it waits for; empty if it doesn't wait for a lock
    record Stuck(String thread, Place place, String action, Optional<Lock> lock) {}

    /// @param name in the source, such as `forks[0]`, or `this`
    /// @param holder the thread that has it
    record Lock(String name, String holder) {}
}
