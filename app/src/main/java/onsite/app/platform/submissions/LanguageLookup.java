package onsite.app.platform.submissions;

import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.catalog.text.ErrorText;
import onsite.exercise.ComplexityClass;
import onsite.exercise.ExerciseId;
import onsite.exercise.Language;
import onsite.exercise.text.HumanFormat;
import onsite.runner.language.Toolchain;

/// Finds languages and complexities by the names that people type.
///
/// Each `refusal` turns an error message into the exception that the caller throws.
public final class LanguageLookup {
    /// Other names and file extensions.
    private static final Map<String, Language> ALIASES = Map.of(
            "python3", Language.PYTHON,
            "golang", Language.GO,
            "c++", Language.CPP,
            "cc", Language.CPP,
            "cxx", Language.CPP,
            "mjs", Language.JAVASCRIPT,
            "cjs", Language.JAVASCRIPT);

    private LanguageLookup() {}

    /// By its extension, including the less common ones, such as `.cc`.
    public static Optional<Language> ofFileName(String name) {
        return Language.ofFileName(name)
                .or(() -> Optional.ofNullable(ALIASES.get(name.replaceFirst("^.*\\.|^.*", ""))));
    }

    /// Whether a solution is one file in any language, for the judge of coding problems.
    public static boolean isJudgedAsProblem(ExerciseId exercise) {
        return exercise.is(ExerciseId.PROBLEM) || exercise.is(ExerciseRegistry.LEVELS);
    }

    /// Refuses C++, JavaScript and TypeScript unless the exercise [#isJudgedAsProblem], and all but SQL for SQL.
    public static void requireOffered(
            ExerciseId exercise, Language language, Function<String, RuntimeException> refusal) {
        if (exercise.is(ExerciseRegistry.SQL)) {
            if (language != Language.SQL) {
                throw refusal.apply(exercise + " takes SQL, not " + language.label() + ".");
            }
        } else if (!language.isCore() && !isJudgedAsProblem(exercise)) {
            throw refusal.apply(
                    "You can use " + language.label() + " for coding problems, but not for " + exercise + ".");
        }
    }

    /// Also knows SQL, if the exercise takes it.
    public static Language named(ExerciseId exercise, String id, Function<String, RuntimeException> refusal) {
        return exercise.is(ExerciseRegistry.SQL) && id.equals(Language.SQL.id()) ? Language.SQL : named(id, refusal);
    }

    public static Language named(String id, Function<String, RuntimeException> refusal) {
        return Language.of(id)
                .or(() -> id.contains(".") ? Optional.empty() : ofFileName("." + id))
                .orElseThrow(() -> refusal.apply(
                        ErrorText.quoted(id) + " isn't a language that Onsite supports. Use " + Language.IDS + "."));
    }

    public static ComplexityClass complexity(String notation, Function<String, RuntimeException> refusal) {
        return ComplexityClass.of(notation)
                .orElseThrow(() -> refusal.apply("%s isn't a complexity that Onsite knows. Use one of %s."
                        .formatted(ErrorText.quoted(notation), ComplexityClass.notations())));
    }

    public static void require(Toolchain toolchain, Language language, Function<String, RuntimeException> refusal) {
        if (!toolchain.isPresent()) {
            String state = toolchain.isBroken() ? " is broken on this computer. " : " isn't installed. ";
            throw refusal.apply(language.label() + state + HumanFormat.capitalize(toolchain.advice()));
        }
    }
}
