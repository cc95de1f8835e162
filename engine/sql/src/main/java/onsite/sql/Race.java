package onsite.sql;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import onsite.exercise.text.HumanFormat;
import onsite.runner.postgres.PostgresProcess;
import onsite.runner.postgres.PostgresRecipe;

/// Two clients of a real server, which run the same script on one case. `race.sql` drives them.
final class Race {
    private static final String DEADLOCK = "40P01";

    /// @param branches the prefixes of the runs that depart from this one at a later turn
    /// @param code the SQLSTATE of an error that the application can't recover from; may be empty
    /// @param error who failed, and why
    /// @param state the tables at the end, for [Answer#parse]
    record Run(List<String> log, List<String> branches, boolean waited, String code, String error, String state) {
        /// A sentence about the error, if there was one.
        Optional<String> fault() {
            return switch (code) {
                case "" -> Optional.empty();
                case DEADLOCK -> Optional.of("A and B deadlock: each waits for a lock that the other holds.");
                default -> Optional.of(error + ".");
            };
        }

        String story() {
            return log.stream().map(HumanFormat::oneLine).collect(Collectors.joining("\n"));
        }
    }

    private final PostgresProcess postgres;
    private final Map<String, List<?>> script;

    /// @param parameters of A and of B
    Race(PostgresProcess postgres, List<Statement> statements, List<Map<String, String>> parameters) {
        this.postgres = postgres;
        script = Map.of(
                "written", statements.stream().map(Statement::text).toList(),
                "opens", statements.stream().map(Race::opens).toList(),
                "a",
                        statements.stream()
                                .map(it -> it.bound(parameters.getFirst()))
                                .toList(),
                "b",
                        statements.stream()
                                .map(it -> it.bound(parameters.getLast()))
                                .toList());
    }

    /// @param first the client that starts; it only makes the recipes differ, so that the pool keeps a spare of each
    static PostgresRecipe recipe(SqlExercise exercise, String first) {
        String schema = Value.text(exercise.schema().sql() + "\n").sql();
        var setup = new ArrayList<>(List.of("CALL judge.open(" + schema + ") -- " + first));
        setup.addAll(Session.recipe(exercise, false).setup());
        return new PostgresRecipe(Session.TEMPLATE, setup, true);
    }

    /// Whether it only opens a transaction, which nobody else can notice.
    static boolean opens(Statement statement) {
        return Set.of("begin", "start", "set").contains(statement.verb());
    }

    /// Fills the tables, and defines how each run observes and resets them.
    void load(SqlExercise exercise, Database database) throws IOException {
        String reset = exercise.schema().tables().reversed().stream()
                .map(table -> "DELETE FROM " + table.name() + ";")
                .collect(Collectors.joining("", "", database.inserts()));
        List<String> request = List.of(exercise.settings().observe(), reset);
        postgres.call("judge.load", Exhibit.JSON.writeValueAsString(request));
    }

    /// Plays the given turns. After those, a client keeps its turn until it waits or ends. A run with a
    /// [Run#fault] leaves transactions open, so it must be the server's last.
    ///
    /// @param prefix a client's name for each turn, such as `ABB`
    /// @param locking may be empty; a third client holds this statement's locks until neither can go on. That opens
    ///     gaps inside a statement, which no order of statements does
    Run play(String prefix, String locking) throws IOException {
        String request =
                Exhibit.JSON.writeValueAsString(Map.of("script", script, "prefix", prefix, "locking", locking));
        Run run = Exhibit.JSON.readValue(postgres.call("judge.play", request), Run.class);
        Session.requireWithinLimits(new Outcome.Failed(run.code(), run.error(), "", ""));
        return run;
    }
}
