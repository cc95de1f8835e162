package onsite.app.codereview;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import onsite.exercise.ExerciseId;
import onsite.exercise.Identified;
import onsite.exercise.Language;
import onsite.exercise.Submission;

/// A program to review. A round stores its own copy, so that its debrief survives content changes.
///
/// @param exercise the problem or kata that it solves
/// @param name unique among its exercise's programs
/// @param about its flaw, as a sentence; empty if it's correct
/// @param evidence a failing input, or its measured time complexity; may be empty
public record ReviewProgram(
        ExerciseId exercise, String name, Language language, String source, Flaw flaw, String about, String evidence) {

    public enum Flaw implements Identified {
        NONE,
        WRONG,
        SLOW
    }

    Submission with(String code) {
        return new Submission(exercise, language, new TreeMap<>(Map.of(language.fileName(), code)), Optional.empty());
    }

    String key() {
        return exercise.text() + "/" + name;
    }

    Map<String, String> fields() {
        return Map.of(
                "exercise", exercise.text(),
                "name", name,
                "language", language.id(),
                "source", source,
                "flaw", flaw.id(),
                "about", about,
                "evidence", evidence);
    }

    /// Empty if the fields are corrupt.
    static Optional<ReviewProgram> of(Map<String, String> fields) {
        Optional<Language> language = Language.of(fields.getOrDefault("language", ""));
        Optional<Flaw> flaw = Identified.of(Flaw.class, fields.getOrDefault("flaw", ""));
        if (language.isEmpty() || flaw.isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(new ReviewProgram(
                    ExerciseId.of(fields.getOrDefault("exercise", "")),
                    fields.getOrDefault("name", ""),
                    language.get(),
                    fields.getOrDefault("source", ""),
                    flaw.get(),
                    fields.getOrDefault("about", ""),
                    fields.getOrDefault("evidence", "")));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }
}
