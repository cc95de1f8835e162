package onsite.sql;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import onsite.exercise.Verdict;
import onsite.runner.language.Jars;
import onsite.runner.postgres.PostgresLimitException;
import onsite.runner.postgres.PostgresPool;
import onsite.runner.postgres.PostgresProcess;
import onsite.runner.postgres.PostgresRecipe;

/// A fresh database with an exercise's empty tables, and the functions of `judge.sql`.
record Session(PostgresProcess postgres) implements AutoCloseable {
    static final String TEMPLATE =
            MySqlHabits.FUNCTIONS + Jars.resource("/onsite/sql/judge.sql") + Jars.resource("/onsite/sql/race.sql");
    static final String SEARCH_PATH = "public, mysql, extensions";

    private static final Pattern POSITION = Pattern.compile("(?m) at character (\\d{1,9})$");

    /// A statement for [#run]. `judge.sql` reads it as JSON.
    record Call(String sql, boolean returnsRows) {
        static Call query(String sql) {
            return new Call(sql, true);
        }

        static Call command(String sql) {
            return new Call(sql, false);
        }
    }

    /// @param large whether the schema `large` gets the large database of a speed exercise
    static PostgresRecipe recipe(SqlExercise exercise, boolean large) {
        String tables = "SET ROLE candidate;\n" + exercise.schema().sql() + ";\nRESET ROLE";
        var setup = new ArrayList<String>();
        if (large) {
            setup.add("CREATE SCHEMA large AUTHORIZATION candidate; SET search_path = large");
            setup.add(tables);
            setup.add("SET LOCAL session_replication_role = replica;\n" + exercise.file("large.sql"));
            setup.add("VACUUM (FREEZE, ANALYZE) " + exercise.schema().names());
        }
        setup.addAll(List.of("SET search_path = " + SEARCH_PATH, tables, "BEGIN"));
        return new PostgresRecipe(TEMPLATE, setup, false);
    }

    static Session open(PostgresPool pool, PostgresRecipe recipe, Duration cpu) throws IOException {
        var session = new Session(pool.take(recipe));
        session.postgres.limit(cpu);
        return session;
    }

    List<Outcome> run(List<Call> job) throws IOException {
        return run(List.of(job), false).getFirst();
    }

    Outcome ask(String query) throws IOException {
        return run(List.of(Call.query(query))).getFirst();
    }

    /// Runs a statement, and keeps its changes.
    Outcome apply(String sql) throws IOException {
        return run(List.of(List.of(Call.command(sql))), true).getFirst().getFirst();
    }

    /// Runs each job by itself, and undoes it unless `keep` is set. A statement that fails doesn't stop the rest.
    List<List<Outcome>> run(List<List<Call>> jobs, boolean keep) throws IOException {
        String request = Exhibit.JSON.writeValueAsString(Map.of("keep", keep, "jobs", jobs));
        var all = new ArrayList<List<Outcome>>();
        for (JsonNode job : Exhibit.JSON.readTree(postgres.call("judge.run", request))) {
            var outcomes = new ArrayList<Outcome>();
            for (JsonNode each : job) {
                outcomes.add(outcome(each));
            }
            all.add(outcomes);
        }
        return all;
    }

    private static Outcome outcome(JsonNode json) throws IOException {
        if (json.has("rows")) {
            return new Outcome.Rows(Answer.parse(json.path("rows").asText()));
        }
        if (json.has("changed")) {
            return new Outcome.Changed(json.path("changed").asLong());
        }
        return requireWithinLimits(Exhibit.JSON.treeToValue(json, Outcome.Failed.class));
    }

    /// @throws PostgresLimitException if it failed for lack of memory, space or time
    static Outcome.Failed requireWithinLimits(Outcome.Failed failed) throws PostgresLimitException {
        return switch (failed.message().endsWith("File too large") ? "53100" : failed.state()) {
            case "53200" -> throw PostgresLimitException.memory();
            case "53100", "53400" -> throw PostgresLimitException.disk();
            case "57014" ->
                throw new PostgresLimitException(
                        Verdict.TIME_LIMIT_EXCEEDED, "Your SQL is too slow, or waits for a lock that nobody releases.");
            default -> failed;
        };
    }

    /// Finds where a statement fails, by running it again. The session is useless afterward.
    RejectedException locate(Script script, Statement statement, Map<String, String> parameters, Outcome.Failed failed)
            throws IOException {
        int position = POSITION.matcher(postgres.log("judge.locate", statement.bound(parameters)))
                .results()
                .map(it -> Integer.parseInt(it.group(1)))
                .findFirst()
                .orElse(1);
        String sentence = failed.sentence() + MySqlHabits.advice(statement, failed);
        return script.rejected(statement.offset(position, parameters), sentence);
    }

    /// Applies a submission's definitions, up to the first that fails.
    void define(Script script, List<Statement> statements) throws IOException {
        for (Statement statement : statements) {
            if (apply(statement.text()) instanceof Outcome.Failed failed) {
                throw locate(script, statement, Map.of(), failed);
            }
        }
    }

    void defineSchema(Script script) throws IOException {
        define(script, script.definitions());
        apply("SELECT extensions.let_time_pass()").required();
    }

    /// Gives a speed exercise's large tables the place of the small ones.
    void useLargeTables() throws IOException {
        postgres.execute("ALTER SCHEMA public RENAME TO small; ALTER SCHEMA large RENAME TO public");
    }

    @Override
    public void close() {
        postgres.close();
    }
}
