package onsite.sql;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import onsite.exercise.Difficulty;
import onsite.exercise.ExerciseId;
import onsite.exercise.Slug;
import onsite.exercise.Verdict;

/// One SQL exercise. `content/sql/README.md` describes its files.
///
/// @param cases written by hand; the first is the example
/// @param files its other SQL files, by name
/// @param submissions by path, such as `accepted/Solution.sql`
/// @param equivalent the mutants that are right, too
public record SqlExercise(
        Slug slug,
        Settings settings,
        String statement,
        String editorial,
        Schema schema,
        List<WrittenCase> cases,
        SortedMap<String, String> files,
        SortedMap<String, String> submissions,
        List<String> equivalent) {
    public static final String KIND = "sql";

    static final String REFERENCE = "accepted/Solution.sql";
    static final Map<String, Verdict> FOLDERS = Map.of(
            "accepted", Verdict.ACCEPTED,
            "wrong_answer", Verdict.WRONG_ANSWER,
            "too_much_work", Verdict.TIME_LIMIT_EXCEEDED);

    public enum Kind {
        QUERY,
        SPEED,
        SCHEMA,
        RACE
    }

    /// The contents of `exercise.yaml`.
    ///
    /// @param order its place in the learning order
    /// @param starred whether it's on the shortest path to an interview
    /// @param parameters the type of each
    /// @param values to draw for a parameter or a `table.column`, the most ordinary first
    /// @param calls the parameters of each call on the large database
    /// @param nonsense values that a story's step gets now and then
    /// @param rules what to say if a submission allows what this constraint of the reference refuses
    /// @param observe a query for the state after a story's step, or after a race
    /// @param held statements whose locks a third client holds while a race starts
    public record Settings(
            String name,
            Kind kind,
            Difficulty difficulty,
            int minutes,
            String chapter,
            int order,
            boolean starred,
            List<String> aliases,
            List<String> hints,
            boolean ordered,
            Map<String, String> parameters,
            Map<String, List<Value>> values,
            Map<String, List<Value>> calls,
            Map<String, String> steps,
            Map<String, List<Value>> nonsense,
            Map<String, String> rules,
            String observe,
            List<String> held) {}

    public ExerciseId id() {
        return new ExerciseId(KIND, slug);
    }

    public WrittenCase example() {
        return cases.getFirst();
    }

    /// The example's parameters and tables, and the result of a query.
    public List<Exhibit> shownExample() {
        boolean race = settings.kind() == Kind.RACE;
        var exhibits = new ArrayList<>(
                race
                        ? RaceTrial.exhibits(this, example())
                        : example().database().exhibits(schema));
        example().result().ifPresent(result -> exhibits.add(result.exhibit("Result")));
        if (settings.kind() == Kind.SCHEMA) {
            exhibits.add(Exhibit.listing("Statements", file("example.sql").strip()));
        }
        return exhibits;
    }

    public String reference() {
        return submissions.getOrDefault(REFERENCE, "");
    }

    public String starter() {
        return files.getOrDefault(
                "starter.sql", "SELECT *\nFROM " + schema.names().replaceFirst(",.*", "") + ";\n");
    }

    /// Empty if there's no such file.
    public String file(String name) {
        return files.getOrDefault(name, "");
    }

    List<Value> values(String name) {
        return settings.values().getOrDefault(name, List.of());
    }

    /// The SQL for each parameter: its value, cast to its type.
    Map<String, String> typed(Map<String, Value> values) {
        var typed = new LinkedHashMap<String, String>();
        values.forEach((name, value) -> typed.put(
                name, "CAST(" + value.sql() + " AS " + settings.parameters().get(name) + ")"));
        return typed;
    }

    long strangeness(Map<String, Value> parameters) {
        return parameters.entrySet().stream()
                .mapToLong(it -> it.getValue().strangeness(values(it.getKey())))
                .sum();
    }
}
