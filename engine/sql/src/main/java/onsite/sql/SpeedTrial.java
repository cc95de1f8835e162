package onsite.sql;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import onsite.exercise.Judgement.CompilerMessage;
import onsite.exercise.Verdict;
import onsite.exercise.text.HumanFormat;
import onsite.sql.Session.Call;

/// Requires a query to be right on the small databases without its indexes, then counts its work on the large one.
final class SpeedTrial implements Trial {
    private static final int TABLE_ROWS_MAX = 120_000;
    private static final int PLAN_LINES_MAX = 40;
    private static final String WRITES = "the writes";

    /// @param calls in the order of the settings
    record Work(List<Plan> calls, List<Answer> answers, Plan writes) {}

    /// @param before the starter's
    record Key(Work reference, List<Plan> before) {}

    /// A line of the table of work.
    ///
    /// @param rowsAllowed 0 if rows don't count
    private record Cost(String name, Plan plan, long pagesAllowed, long rowsAllowed) {
        double excess() {
            return Math.max(
                    (double) plan.pages() / pagesAllowed, rowsAllowed == 0 ? 0 : (double) plan.rows() / rowsAllowed);
        }

        List<String> cells() {
            List<Long> numbers = List.of(plan.pages(), pagesAllowed, plan.rows(), rowsAllowed);
            var cells = new ArrayList<>(List.of(HumanFormat.capitalize(name)));
            IntStream.range(0, numbers.size())
                    .forEach(at -> cells.add(
                            at > 1 && rowsAllowed == 0 ? "" : String.format(Locale.ROOT, "%,d", numbers.get(at))));
            return cells;
        }
    }

    private final AnswerKeys keys;
    private final SqlExercise exercise;
    private final QueryTrial small;
    private final List<String> names;
    private final Key key;

    SpeedTrial(AnswerKeys keys) throws IOException {
        this.keys = keys;
        exercise = keys.exercise();
        small = new QueryTrial(keys);
        names = List.copyOf(exercise.settings().calls().keySet());
        key = keys.get(
                Key.class,
                () -> new Key(
                        measure(keys.reference()),
                        measure(Script.of(exercise.starter())).calls()));
    }

    private Work measure(Script script) throws IOException {
        try (Session trusted = keys.trusted(true)) {
            Optional<CompilerMessage> error = index(trusted, script);
            if (error.isPresent()) {
                throw new IOException(
                        "the exercise's own SQL fails: " + error.get().message());
            }
            var answers = new ArrayList<Answer>();
            for (Outcome outcome : trusted.run(calls(script))) {
                answers.add(outcome.required());
            }
            return work(trusted, script, answers);
        }
    }

    private Optional<CompilerMessage> index(Session session, Script script) throws IOException {
        session.useLargeTables();
        Optional<CompilerMessage> error = session.define(script, script.indexes());
        if (error.isEmpty()) {
            // The planner knows nothing about an indexed expression until its table is analyzed again.
            Call unknown = Call.query("SELECT DISTINCT indrelid::regclass FROM pg_index WHERE indexprs IS NOT NULL");
            for (List<Value> table :
                    session.run(List.of(unknown)).getFirst().required().rows()) {
                session.apply("ANALYZE " + table.getFirst().shown());
            }
        }
        return error;
    }

    private List<Call> calls(Script script) {
        return exercise.settings().calls().values().stream()
                .map(values -> Call.query(script.query().bound(exercise.typed(named(values)))))
                .toList();
    }

    private Map<String, Value> named(List<Value> values) {
        var named = new LinkedHashMap<String, Value>();
        exercise.settings().parameters().keySet().forEach(name -> named.put(name, values.get(named.size())));
        return named;
    }

    /// The calls have run before, which filled the catalog's caches, whose pages would count. The writes come last,
    /// because even an insert that's undone leaves traces.
    private Work work(Session session, Script script, List<Answer> answers) throws IOException {
        var job = new ArrayList<>(
                calls(script).stream().map(call -> Plan.of(call.sql())).toList());
        job.add(Plan.of(Statement.split(exercise.file("writes.sql")).getFirst().text()));
        var plans = new ArrayList<Plan>();
        for (Outcome outcome : session.run(job)) {
            if (outcome instanceof Outcome.Failed failed) {
                throw new RefusedWriteException(failed.message());
            }
            plans.add(Plan.parse(outcome.required()));
        }
        return new Work(plans.subList(0, names.size()), answers, plans.getLast());
    }

    /// A unique index can refuse rows that the exercise allows.
    private static final class RefusedWriteException extends IOException {
        private static final long serialVersionUID = 1;

        RefusedWriteException(String message) {
            super(message);
        }
    }

    @Override
    public int cases() {
        return small.cases() + 1;
    }

    @Override
    public Finding judge(Session own, Script script, int count) throws IOException {
        Finding right = small.judge(own, script, Math.min(count, small.cases()));
        if (!right.isAccepted()) {
            return right;
        }
        Optional<CompilerMessage> error = index(own, script);
        if (error.isPresent()) {
            return Finding.malformed(error.get());
        }
        List<Outcome> outcomes = own.run(calls(script));
        for (int at = 0; at < names.size(); at++) {
            Answer expected = key.reference().answers().get(at);
            Outcome actual = outcomes.get(at);
            if (!actual.matches(expected, exercise.settings().ordered())) {
                String why = actual.failure().map(it -> ": " + it.message()).orElse("");
                List<Exhibit> both =
                        actual instanceof Outcome.Rows(Answer answer) ? answer.beside(expected) : List.of();
                return Finding.wrong(
                        count - 1,
                        "On the large database, your query goes wrong for " + names.get(at) + why + ".",
                        both,
                        0);
            }
        }
        try {
            return weigh(work(own, script, List.of()), count, right.exhibits());
        } catch (RefusedWriteException e) {
            return Finding.wrong(
                    count - 1, "With your indexes, new rows are refused: " + e.getMessage() + ".", List.of(), 0);
        }
    }

    private Finding weigh(Work work, int count, List<Exhibit> remarks) {
        var costs = new ArrayList<Cost>();
        for (int at = 0; at < names.size(); at++) {
            Plan best = key.reference().calls().get(at);
            costs.add(new Cost(names.get(at), work.calls().get(at), 3 * best.pages() + 50, 5 * best.rows() + 200));
        }
        Cost slowest = Collections.max(costs, Comparator.comparing(Cost::excess));
        var writes = new Cost(WRITES, work.writes(), key.reference().writes().pages() * 5 / 4, 0);
        costs.add(writes);
        var exhibits = new ArrayList<Exhibit>();
        exhibits.add(new Exhibit(
                Exhibit.Kind.TABLE,
                "Work on the large database",
                "",
                List.of("Call", "Pages", "Allowed", "Rows", "Allowed"),
                costs.stream().map(Cost::cells).toList(),
                costs.stream().map(it -> it.excess() > 1 ? "too much" : "").toList()));
        exhibits.add(Exhibit.listing(
                "Before: the plan for " + slowest.name(),
                key.before().get(names.indexOf(slowest.name())).shown(PLAN_LINES_MAX)));
        exhibits.add(Exhibit.listing("After: your plan", slowest.plan().shown(PLAN_LINES_MAX)));
        exhibits.addAll(remarks);
        String where = count == 1 ? " on the example" : "";
        if (slowest.excess() <= 1 && writes.excess() <= 1) {
            return Finding.of(Verdict.ACCEPTED, count, "Right" + where + ", and fast for every call.", exhibits);
        }
        String sentence = slowest.excess() > 1
                ? "Your query is right" + where + ", but it reads too much for " + slowest.name() + "."
                : "Your query is fast, but your indexes make writing too expensive.";
        return Finding.of(Verdict.TIME_LIMIT_EXCEEDED, count - 1, sentence, exhibits);
    }

    @Override
    public Finding explain(Session own, Script script, Finding found) throws IOException {
        return small.explain(own, script, found);
    }

    @Override
    public List<String> flaws() throws IOException {
        var flaws = new ArrayList<>(small.flaws());
        try (Session trusted = keys.trusted(true)) {
            Call tables =
                    Call.query("SELECT relname FROM pg_class WHERE relkind = 'r' AND reltuples > " + TABLE_ROWS_MAX);
            for (List<Value> table :
                    trusted.run(List.of(tables)).getFirst().required().rows()) {
                flaws.add(table.getFirst().shown() + " has over " + TABLE_ROWS_MAX
                        + " rows, so ANALYZE samples it at random");
            }
        }
        return flaws;
    }
}
