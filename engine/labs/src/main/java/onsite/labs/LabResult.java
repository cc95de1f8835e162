package onsite.labs;

import java.util.List;
import java.util.Optional;
import onsite.exercise.Judgement.CompilerMessage;
import onsite.labs.world.Replay;
import onsite.labs.world.Story;

/// What became of somebody's code at one stage.
public sealed interface LabResult {
    /// No story went wrong.
    ///
    /// @param undecided how many of the stories a check gave up on
    /// @param shown the story, if only one was played
    record Passed(int stories, int undecided, List<Grade> grades, Optional<Shown> shown) implements LabResult {
        public Passed {
            grades = List.copyOf(grades);
        }
    }

    /// @param passed stories before it, of `total`
    /// @param line of the candidate's code, or 0: see [Mistake]
    /// @param repeats false if the same story sometimes ends well, because the code depends on the
    ///   order of a hash table
    record Failed(int passed, int total, Shown shown, int line, boolean repeats) implements LabResult {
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

    /// A story, and what the code did in it.
    record Shown(Story story, Replay replay) {}

    /// Less is better.
    ///
    /// @param unit may be empty
    /// @param ours what our solution yields
    record Grade(String label, String unit, double value, Optional<Double> ours) {}
}
