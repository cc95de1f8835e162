package onsite.app.platform.roundformats;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import onsite.catalog.snapshot.LoadedContent;
import onsite.exercise.ExerciseId;
import onsite.exercise.InterviewerNotes.Question;
import onsite.rubrics.Rubric;

/// Prepares the interviewer for the exercises of a [RoundFormat].
@FunctionalInterface
public interface InterviewScript {
    /// @param statement the task as the candidate sees it
    /// @param facts the prepared answers, by the number that a round's events store
    /// @param hints from the gentlest to the most revealing
    /// @param rubric supplies the probes
    record Brief(String statement, SortedMap<Integer, Question> facts, List<String> hints, Rubric rubric) {
        public Brief {
            facts = Collections.unmodifiableSortedMap(new TreeMap<>(facts));
            hints = List.copyOf(hints);
        }
    }

    /// Empty if the exercise no longer exists.
    Optional<Brief> brief(ExerciseId exercise, LoadedContent content);
}
