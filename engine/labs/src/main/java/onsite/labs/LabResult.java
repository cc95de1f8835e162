package onsite.labs;

import java.util.List;
import java.util.Optional;
import onsite.exercise.Evidence;
import onsite.exercise.Judgement;
import onsite.exercise.Judgement.CompilerMessage;
import onsite.labs.world.Replay;
import onsite.labs.world.Story;

/// The outcome of judging a submission at one stage.
public sealed interface LabResult {
    /// The outcome that a lab's judgement reports.
    static LabResult of(Judgement judgement) {
        Optional<Played> played = judgement.evidence(Played.class);
        if (played.isPresent()) {
            return played.get();
        }
        if (!judgement.diagnostics().isEmpty()) {
            return new Refused(judgement.diagnostics());
        }
        return new Undecided(judgement.failure().map(Judgement.Failure::message).orElse(""));
    }

    /// The outcome of code that ran, which is its judgement's evidence.
    sealed interface Played extends LabResult, Evidence {}

    /// Every story passed.
    ///
    /// @param undecided the number of stories on which a checker gave up
    /// @param shown the story, if only one was played
    record Passed(int stories, int undecided, List<Grade> grades, Optional<Shown> shown) implements Played {
        public Passed {
            grades = List.copyOf(grades);
        }
    }

    /// @param passed the number of stories that passed before it, out of `total`
    /// @param line in the candidate's code, or 0; see [RuleViolation]
    /// @param repeats false if the same story sometimes passes, because the code depends on hash table order
    record Failed(int passed, int total, Shown shown, int line, boolean repeats) implements Played {
        public String sentence() {
            return shown.replay().wrong();
        }
    }

    /// The code can't be run as several servers.
    ///
    /// @param messages at least one
    record Refused(List<CompilerMessage> messages) implements LabResult {
        public Refused {
            messages = List.copyOf(messages);
        }
    }

    /// Onsite can't tell whether the code is right.
    record Undecided(String sentence) implements LabResult {}

    /// A story and its replay, for display.
    record Shown(Story story, Replay replay) {}

    /// A measured value; lower is better.
    ///
    /// @param unit may be empty
    /// @param ours the reference solution's value
    record Grade(String label, String unit, double value, Optional<Double> ours) {}
}
