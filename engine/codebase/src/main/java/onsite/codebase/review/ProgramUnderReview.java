package onsite.codebase.review;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import onsite.exercise.ExerciseId;
import onsite.exercise.KebabCaseEnum;
import onsite.exercise.Language;
import onsite.exercise.Submission;

/// A program to review. A round stores its own copy, so that its debrief survives content changes.
///
/// @param exercise the problem or kata that it solves
/// @param name unique among its exercise's programs
/// @param about its flaw, as a sentence; empty if it's correct
/// @param evidence a failing input, or its measured time complexity; may be empty
public record ProgramUnderReview(
        ExerciseId exercise, String name, Language language, String source, Flaw flaw, String about, String evidence) {

    public enum Flaw implements KebabCaseEnum {
        NONE,
        WRONG,
        SLOW
    }

    public Submission with(String code) {
        return new Submission(exercise, language, new TreeMap<>(Map.of(language.fileName(), code)), Optional.empty());
    }

    public String key() {
        return exercise.text() + "/" + name;
    }
}
