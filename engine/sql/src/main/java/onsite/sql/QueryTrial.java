package onsite.sql;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import onsite.exercise.text.HumanFormat;
import onsite.sql.Database.Row;
import onsite.sql.Session.Call;

/// Compares a query's answers with the reference's, on the written cases and on generated ones.
final class QueryTrial implements Trial {
    private static final int BATCH = 40;

    private static final Duration SHRINKING_LIMIT = Duration.ofSeconds(5);

    record Case(Database database, Answer expected) {}

    record Key(List<Case> cases) {}

    /// A query that leaves ties to chance may answer differently next time, so this keeps what was seen.
    private record Failure(Case input, Outcome actual) {}

    private final AnswerKeys keys;
    private final SqlExercise exercise;
    private final boolean ordered;
    private final Statement reference;
    private final DatabaseSteps steps;
    private final List<Case> cases;
    private final SequencedMap<Database, Failure> failures = new LinkedHashMap<>();

    QueryTrial(AnswerKeys keys) throws IOException {
        this.keys = keys;
        exercise = keys.exercise();
        ordered = exercise.settings().ordered();
        reference = keys.reference().query();
        steps = new DatabaseSteps(exercise);
        cases = keys.get(Key.class, this::generate).cases();
    }

    private Key generate() throws IOException {
        var all = new ArrayList<Case>();
        try (Session trusted = keys.trusted(false)) {
            for (WrittenCase written : exercise.cases()) {
                all.add(legal(trusted, written.database()));
            }
            for (int seed = 1; seed <= DatabaseGenerator.SEEDS; seed++) {
                all.add(legal(trusted, new DatabaseGenerator(exercise).draw(seed)));
            }
        }
        return new Key(all);
    }

    /// Removes the rows that a constraint or a promise refuses, and runs the reference on the rest.
    private Case legal(Session trusted, Database database) throws IOException {
        var job = new ArrayList<>(
                database.rows().stream().map(row -> Call.command(row.insert())).toList());
        Statement.split(exercise.file("promises.sql")).forEach(promise -> job.add(query(promise, database)));
        job.add(query(reference, database));
        List<Outcome> outcomes = trusted.run(job);
        var illegal = new ArrayList<Row>();
        for (int at = 0; at < job.size() - 1; at++) {
            if (outcomes.get(at) instanceof Outcome.Failed failed
                    && failed.state().startsWith("23")) {
                illegal.add(database.rows().get(at));
                continue;
            }
            for (List<Value> broken : outcomes.get(at).required().rows()) {
                database.of(broken.getFirst().shown()).stream()
                        .filter(row -> row.id().equals(broken.getLast()))
                        .forEach(illegal::add);
            }
        }
        return illegal.isEmpty()
                ? new Case(database, outcomes.getLast().required())
                : legal(trusted, steps.without(database, illegal));
    }

    private Call query(Statement query, Database database) {
        return Call.query(query.bound(exercise.typed(database.parameters())));
    }

    private List<Call> job(Statement query, Database database) {
        return List.of(Call.command(database.inserts()), query(query, database));
    }

    private Outcome run(Session session, Statement query, Database database) throws IOException {
        return session.run(job(query, database)).getLast();
    }

    @Override
    public int cases() {
        return cases.size();
    }

    @Override
    public Finding judge(Session own, Script script, int count) throws IOException {
        Case example = cases.getFirst();
        Outcome first = run(own, script.query(), example.database());
        if (first instanceof Outcome.Failed error && error.isMalformed()) {
            throw own.locate(
                    script, script.query(), exercise.typed(example.database().parameters()), error);
        }
        int width = first.answer().columns().size();
        List<String> columns = example.expected().columns();
        if (width > 0 && width != columns.size()) {
            throw new RejectedException("Your query returns " + HumanFormat.count(width, "column") + ". Return "
                    + HumanFormat.list(columns) + ".");
        }
        int failed = note(example, first) ? 0 : search(own, script, 1, count, 1);
        if (failed < count) {
            return describe(own, script.query(), failed, failures.firstEntry().getKey());
        }
        if (ordered && !script.query().outline().contains(" order by ")) {
            String sentence = "The rows are in the right order by luck: without ORDER BY, nothing promises it.";
            return Finding.wrong(0, sentence, List.of(), 0);
        }
        var exhibits = new ArrayList<Exhibit>();
        if (count == 1) {
            exhibits.add(first.required().exhibit("Yours"));
        }
        exhibits.add(Exhibit.note(MySqlHabits.spellings(script.query())));
        String where = count == 1 ? "." : " and on " + (count - 1) + " other databases.";
        return Finding.accepted(count, "Right on the example" + where, exhibits);
    }

    /// Remembers a failure, and returns whether it is one.
    private boolean note(Case input, Outcome actual) {
        boolean fails = !actual.matches(input.expected(), ordered);
        if (fails) {
            failures.putIfAbsent(input.database(), new Failure(input, actual));
        }
        return fails;
    }

    /// Runs cases until enough have failed, and returns the index of the first that did, or `to`.
    private int search(Session own, Script script, int from, int to, int enough) throws IOException {
        int first = to;
        for (int start = from; start < to && failures.size() < enough; start += BATCH) {
            List<Case> batch = cases.subList(start, Math.min(to, start + BATCH));
            own.apply("TRUNCATE " + exercise.schema().names()); // undone inserts leave dead rows
            List<List<Outcome>> outcomes = own.run(
                    batch.stream().map(it -> job(script.query(), it.database())).toList(), false);
            for (int at = 0; at < batch.size(); at++) {
                outcomes.get(at).getFirst().required();
                first = note(batch.get(at), outcomes.get(at).getLast()) ? Math.min(first, start + at) : first;
            }
        }
        return first;
    }

    @Override
    public Finding explain(Session own, Script script, Finding found) throws IOException {
        if (failures.isEmpty()) {
            return found;
        }
        own.postgres().limit(SHRINKING_LIMIT);
        search(own, script, found.passed() + 1, cases.size() - 1, Shrinker.STARTS);
        try (Session trusted = keys.trusted(false)) {
            var shrinker = new Shrinker<>(steps::smaller, steps::weight, (Database input) -> {
                Case legal = legal(trusted, input);
                boolean fails = note(legal, run(own, script.query(), legal.database()));
                return fails ? Optional.of(legal.database()) : Optional.empty();
            });
            return describe(own, script.query(), found.passed(), shrinker.smallest(List.copyOf(failures.keySet())));
        }
    }

    /// Whether MySQL's division would make it right.
    private boolean dropsFractions(Session own, Statement query, Case input) throws IOException {
        var job = new ArrayList<>(job(query, input.database()));
        job.add(1, Call.command("SET LOCAL search_path = fractions, pg_catalog, " + Session.SEARCH_PATH));
        return query.text().contains("/")
                && own.postgres().isAlive()
                && own.run(job).getLast().matches(input.expected(), ordered);
    }

    private Finding describe(Session own, Statement query, int passed, Database database) throws IOException {
        Failure failure = Objects.requireNonNull(failures.get(database));
        Answer expected = failure.input().expected();
        var exhibits = new ArrayList<>(
                List.of(Exhibit.note(dropsFractions(own, query, failure.input()) ? MySqlHabits.DIVISION : "")));
        exhibits.addAll(database.exhibits(exercise.schema()));
        exhibits.add(Exhibit.script(database.script(exercise.schema())));
        int size = database.rows().size();
        String where = database.equals(cases.getFirst().database())
                ? "the example"
                : size == 0 ? "an empty database" : "a database with " + HumanFormat.count(size, "row");
        if (failure.actual() instanceof Outcome.Rows(Answer answer)) {
            exhibits.addAll(answer.beside(expected));
            String what = answer.matches(expected, false)
                    ? "returns the right rows in the wrong order"
                    : "returns the wrong rows";
            return Finding.wrong(passed, "The query " + what + " on " + where + ".", exhibits, size);
        }
        exhibits.add(expected.exhibit("Expected"));
        String error = failure.actual().failure().orElseThrow().message();
        return Finding.wrong(passed, "The query fails on " + where + ": " + error + ".", exhibits, size);
    }

    @Override
    public List<String> flaws() throws IOException {
        var flaws = new ArrayList<String>();
        for (int at = 0; at < exercise.cases().size(); at++) {
            WrittenCase written = exercise.cases().get(at);
            Answer actual = cases.get(at).expected();
            if (!written.database().equals(cases.get(at).database())) {
                flaws.add(written.title() + " has a row that breaks a constraint or a promise");
            }
            Answer stated = written.result().map(Answer::canonical).orElse(actual);
            if (!stated.columns().equals(actual.columns()) || !actual.matches(stated, ordered)) {
                flaws.add(written.title() + " has another result:\n"
                        + actual.exhibit("").plain());
            }
        }
        long empty = cases.stream().filter(it -> it.expected().rows().isEmpty()).count();
        if (2 * empty > cases.size()) {
            flaws.add(empty + " of " + cases.size() + " answers are empty: put more ordinary values first");
        }
        try (Session trusted = keys.trusted(false)) {
            for (Case input : cases) {
                Database database = input.database();
                var reversed = new ArrayList<Row>();
                for (Schema.Table table : exercise.schema().tables()) {
                    reversed.addAll(database.of(table.name()).reversed());
                }
                if (note(input, run(trusted, reference, new Database(reversed, database.parameters())))) {
                    flaws.add("the reference depends on the order of these rows:\n" + database.inserts());
                    break;
                }
            }
        }
        return flaws;
    }
}
