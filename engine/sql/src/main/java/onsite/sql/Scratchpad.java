package onsite.sql;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import onsite.exercise.Judgement.CompilerMessage;
import onsite.exercise.Verdict;
import onsite.exercise.text.HumanFormat;
import onsite.sql.Session.Call;
import onsite.sql.SqlExercise.Kind;

/// Runs a candidate's own statements together with their submission, and judges nothing. It starts from the example,
/// or from a speed exercise's large database. As in `psql`, a line such as `\set month '2025-03-01'` sets a parameter.
record Scratchpad(SqlExercise exercise, Session session) {
    private static final Pattern SET = Pattern.compile("(?m)^\\h*\\\\set\\h+(\\w+)\\h+(.*?);?\\h*$");
    private static final int STATEMENTS_MAX = 50;
    private static final int TITLE_MAX = 80;

    /// A submission's definitions come before the statements, and its query or transaction after them.
    Finding run(Script script, String input) throws IOException {
        Kind kind = exercise.settings().kind();
        var values = new LinkedHashMap<>(exercise.example().database().parameters());
        SET.matcher(input).results().forEach(set -> values.replace(set.group(1), Value.parse(set.group(2))));
        Map<String, String> parameters = exercise.typed(values);
        var statements = new ArrayList<>(Statement.split(SET.matcher(input).replaceAll("")));
        if (statements.size() > STATEMENTS_MAX) {
            return Finding.malformed(CompilerMessage.general("Run at most " + STATEMENTS_MAX + " statements at once."));
        }
        if (kind == Kind.SPEED) {
            session.useLargeTables();
        } else {
            session.apply(exercise.example().database().inserts()).required();
        }
        if (script.misfit(kind).isEmpty()) {
            Optional<CompilerMessage> error = session.define(
                    script,
                    kind == Kind.SCHEMA ? script.statements() : kind == Kind.SPEED ? script.indexes() : List.of());
            if (error.isPresent()) {
                return Finding.malformed(error.get());
            }
            statements.addAll(
                    kind == Kind.SCHEMA
                            ? List.of()
                            : kind == Kind.RACE ? RaceTrial.body(script) : List.of(script.query()));
        }
        var job = new ArrayList<>(statements.stream()
                .map(it -> new Call(it.bound(parameters), it.returnsRows()))
                .toList());
        if (!exercise.settings().observe().isEmpty()) {
            job.add(Call.query(exercise.settings().observe()));
        }
        List<Outcome> outcomes = session.run(job);
        var exhibits = new ArrayList<Exhibit>();
        for (int at = 0; at < outcomes.size(); at++) {
            if (at == statements.size()) {
                exhibits.add((outcomes.get(at) instanceof Outcome.Rows(Answer rows) ? rows : Answer.EMPTY)
                        .exhibit("In the end"));
            } else {
                Statement statement = statements.get(at);
                boolean own = kind != Kind.RACE
                        && kind != Kind.SCHEMA
                        && at == statements.size() - 1
                        && script.misfit(kind).isEmpty();
                String title =
                        own ? "Your query" : HumanFormat.truncate(HumanFormat.oneLine(statement.text()), TITLE_MAX);
                exhibit(title, statement, outcomes.get(at)).ifPresent(exhibits::add);
            }
        }
        long failed = outcomes.stream().filter(it -> it.failure().isPresent()).count();
        String sentence = failed == 0 ? "Nothing was saved." : HumanFormat.count(failed, "statement") + " failed.";
        return Finding.of(Verdict.ACCEPTED, 1, sentence, exhibits);
    }

    private static Optional<Exhibit> exhibit(String title, Statement statement, Outcome outcome) {
        return switch (outcome) {
            case Outcome.Changed _ -> Optional.empty();
            case Outcome.Failed failed ->
                Optional.of(Exhibit.listing(title, failed.sentence() + MySqlHabits.advice(statement, failed)));
            case Outcome.Rows(Answer answer) ->
                Optional.of(
                        statement.startsWith("explain")
                                ? Exhibit.listing(
                                        title,
                                        answer.rows().stream()
                                                .map(row -> row.getFirst().shown())
                                                .collect(Collectors.joining("\n")))
                                : answer.exhibit(title));
        };
    }
}
