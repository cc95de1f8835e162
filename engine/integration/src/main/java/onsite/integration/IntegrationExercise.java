package onsite.integration;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import onsite.codebase.Codebase;
import onsite.exercise.Difficulty;
import onsite.exercise.ExerciseId;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.integration.scenario.RulesFactory;
import onsite.runner.language.Jars;

/// An exercise in several parts, each of which has to keep the earlier ones working. All texts are Markdown.
///
/// @param api the documentation
/// @param explanation of the solution
/// @param starters in every core language, as are the solutions
public record IntegrationExercise(
        Slug slug,
        About about,
        List<Part> parts,
        String api,
        String explanation,
        Map<Language, Codebase> starters,
        Map<Language, Codebase> solutions,
        List<Version> versions,
        RulesFactory<?> rules) {
    public static final String KIND = "integration";

    /// True of every exercise, and shown beside its documentation.
    public static final String HOW_IT_RUNS = Jars.resource("/onsite/integration/how-it-runs.md");

    /// The contents of `exercise.yaml`.
    ///
    /// @param rules the slug of another exercise whose API this one uses
    public record About(
            String name, Difficulty difficulty, List<String> topics, List<Plan> parts, Optional<String> rules) {}

    /// @param hints each reveals more than the last
    public record Plan(int minutes, List<String> hints) {}

    public record Part(String title, String statement, Plan plan) {}

    /// An edit of the Python solution, used to check the scenarios.
    ///
    /// @param part the one that it fails; 0 if it's right
    /// @param rule the one that it breaks; empty if it's right
    public record Version(int part, String rule, String about, Codebase program) {}

    public IntegrationExercise {
        parts = List.copyOf(parts);
        starters = Map.copyOf(starters);
        solutions = Map.copyOf(solutions);
        versions = List.copyOf(versions);
    }

    public ExerciseId id() {
        return new ExerciseId(KIND, slug);
    }

    public List<String> titles() {
        return parts.stream().map(Part::title).toList();
    }

    public Codebase starter(Language language) {
        return Objects.requireNonNull(starters.get(language));
    }

    public Codebase solution(Language language) {
        return Objects.requireNonNull(solutions.get(language));
    }
}
