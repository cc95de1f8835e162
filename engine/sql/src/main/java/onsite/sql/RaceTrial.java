package onsite.sql;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import onsite.runner.postgres.PostgresLimitException;
import onsite.runner.postgres.PostgresPool;
import onsite.sql.Session.Call;

/// Runs two copies of a transaction in every order of their statements. The tables must end as if the reference had run
/// for one client, and then for the other.
final class RaceTrial implements Trial {
    /// Six turns each have 924 orders.
    private static final int TURNS_MAX = 6;

    /// Thousands of orders take longer than a query may. The server limits each statement.
    private static final Duration LIMIT = Duration.ofSeconds(90);

    /// @param states for each case, after A then B, and after B then A
    record Key(List<List<Answer>> states) {}

    /// @param passed the runs of the same case before it on its server
    private record Failure(Finding finding, int passed) {}

    /// The serial orders whose result a run may end with.
    private enum Allowed {
        A_FIRST,
        B_FIRST,
        EITHER
    }

    private final SqlExercise exercise;
    private final Key key;
    private final PostgresPool pool;
    private final AtomicInteger orders = new AtomicInteger();

    RaceTrial(AnswerKeys keys) throws IOException {
        exercise = keys.exercise();
        pool = keys.runner().postgres();
        key = keys.get(Key.class, () -> runReference(keys));
    }

    private Key runReference(AnswerKeys keys) throws IOException {
        var states = new ArrayList<List<Answer>>();
        try (Session trusted = keys.trusted(false)) {
            for (WrittenCase race : exercise.cases()) {
                List<Map<String, String>> clients = parameters(race);
                Answer aFirst = serial(trusted, keys.reference(), race, clients);
                Answer bFirst = serial(trusted, keys.reference(), race, clients.reversed());
                states.add(List.of(aFirst, bFirst));
            }
        }
        return new Key(states);
    }

    private List<Map<String, String>> parameters(WrittenCase race) {
        return List.of(exercise.typed(race.database().parameters()), exercise.typed(race.second()));
    }

    /// The statements that do the work, without those that start and end the transaction.
    static List<Statement> body(Script script) {
        return script.statements().stream()
                .filter(it -> !Race.opens(it) && !it.startsWith("commit|end"))
                .toList();
    }

    private Answer serial(Session session, Script script, WrittenCase race, List<Map<String, String>> clients)
            throws IOException {
        var job = new ArrayList<>(List.of(Call.command(race.database().inserts())));
        for (Map<String, String> client : clients) {
            for (Statement statement : body(script)) {
                job.add(Call.command(statement.bound(client)));
            }
        }
        job.add(Call.query(exercise.settings().observe()));
        Answer last = Answer.EMPTY;
        for (Outcome outcome : session.run(job)) {
            last = outcome.required();
        }
        return last;
    }

    @Override
    public int cases() {
        return exercise.cases().size();
    }

    @Override
    public Finding judge(Session own, Script submitted, int count) throws IOException {
        requireRunnable(own, submitted);
        own.postgres().limit(LIMIT);
        Script explicit = withCommits(submitted);
        Script script = turns(explicit) <= TURNS_MAX ? explicit : submitted;
        try (Session second = Session.open(pool, Race.recipe(exercise, "B"), LIMIT)) {
            for (int at = 0; at < count; at++) {
                Optional<Failure> failure = playBoth(own, second, script, at);
                if (failure.isPresent()) {
                    return failure.get().finding();
                }
            }
        }
        return Finding.accepted(count, "Right in all " + orders + " interleavings of two clients.", List.of());
    }

    private static int turns(Script script) {
        return (int) script.statements().stream().filter(it -> !Race.opens(it)).count();
    }

    /// A statement outside a transaction commits by itself, but not at once: the other client can come in between.
    private static Script withCommits(Script script) {
        var statements = new ArrayList<Statement>();
        boolean inside = false;
        for (Statement statement : script.statements()) {
            boolean commitsByItself = !inside && body(script).contains(statement);
            if (commitsByItself) {
                statements.addAll(List.of(implicit("BEGIN"), statement, implicit("COMMIT")));
            } else {
                statements.add(statement);
            }
            inside = isInsideAfter(statement, inside);
        }
        return new Script(script.source(), statements);
    }

    private static boolean isInsideAfter(Statement statement, boolean inside) {
        return statement.startsWith("begin|start") || (inside && !statement.startsWith("commit|end"));
    }

    private static Statement implicit(String word) {
        return new Statement(List.of(new Statement.Token(word, 0), new Statement.Token(" -- implicit", 0)));
    }

    private void requireRunnable(Session own, Script script) throws IOException {
        requireWellFormedStatements(own, script);
        requireCompleteTransactions(script);
        if (turns(script) > TURNS_MAX) {
            throw new RejectedException("Use at most " + (TURNS_MAX - 1) + " statements between BEGIN and COMMIT.");
        }
    }

    private void requireWellFormedStatements(Session own, Script script) throws IOException {
        Map<String, String> parameters = parameters(exercise.example()).getFirst();
        for (Statement statement : body(script)) {
            Outcome outcome =
                    own.run(List.of(Call.command(statement.bound(parameters)))).getFirst();
            if (outcome instanceof Outcome.Failed failed && failed.isMalformed()) {
                throw own.locate(script, statement, parameters, failed);
            }
        }
    }

    private static void requireCompleteTransactions(Script script) throws RejectedException {
        boolean inside = false;
        for (Statement statement : script.statements()) {
            if (!inside && statement.startsWith("set transaction")) {
                throw script.rejected(statement.offset(1, Map.of()), "In PostgreSQL, this only works after BEGIN.");
            }
            inside = isInsideAfter(statement, inside);
        }
        if (inside) {
            throw new RejectedException("The transaction never ends. Add COMMIT.");
        }
    }

    /// Plays the orders that A starts beside those that B starts, and returns the failure that's easier to follow.
    private Optional<Failure> playBoth(Session own, Session second, Script script, int index) throws IOException {
        var earliest = new AtomicInteger(Integer.MAX_VALUE);
        var fromB = new FutureTask<>(() -> play(second, script, index, "B", earliest));
        Thread.ofPlatform().daemon().name("racing-sql").start(fromB);
        try {
            Optional<Failure> fromA = play(own, script, index, "A", earliest);
            return Stream.concat(fromA.stream(), fromB.get().stream()).min(Comparator.comparingInt(Failure::passed));
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(e);
        }
    }

    /// @param earliest the lowest [Failure#passed] on either server; no later run is needed
    private Optional<Failure> play(Session session, Script script, int index, String first, AtomicInteger earliest)
            throws IOException {
        WrittenCase written = exercise.cases().get(index);
        var race = new Race(session.postgres(), script.statements(), parameters(written));
        race.load(exercise, written.database());
        // Breadth first, so the runs with the fewest switches come first: they're the easiest to follow.
        var prefixes = new ArrayDeque<>(List.of(first));
        // After those, a third client holds each of these locks in turn.
        var locks = new ArrayDeque<>(exercise.settings().held());
        Allowed serialOrder = first.equals("A") ? Allowed.A_FIRST : Allowed.B_FIRST;
        for (int passed = 0; passed <= earliest.get(); passed++) {
            Optional<Finding> wrong;
            try {
                if (!prefixes.isEmpty()) {
                    Race.Run run = race.play(prefixes.remove(), "");
                    prefixes.addAll(run.branches());
                    boolean isSerial = passed == 0;
                    wrong = checkRun(run, index, isSerial ? serialOrder : Allowed.EITHER, !written.independent());
                } else if (!locks.isEmpty()) {
                    Race.Run run = race.play(first, locks.remove());
                    wrong = checkRun(run, index, Allowed.EITHER, /* mayWait= */ true);
                } else {
                    break;
                }
            } catch (PostgresLimitException e) {
                wrong = Optional.of(new Finding(e.verdict(), index, String.valueOf(e.getMessage()), List.of(), 0));
            }
            if (wrong.isPresent()) {
                earliest.accumulateAndGet(passed, Math::min);
                return Optional.of(new Failure(wrong.get(), passed));
            }
        }
        return Optional.empty();
    }

    /// @param mayWait whether a client has a reason to wait for a lock
    /// @return empty if the run is right
    private Optional<Finding> checkRun(Race.Run run, int index, Allowed allowed, boolean mayWait) throws IOException {
        orders.incrementAndGet();
        if (run.fault().isPresent()) {
            return Optional.of(wrong(run, index, run.fault().get(), List.of()));
        }
        if (run.waited() && !mayWait) {
            String sentence = "One client waits for the other, although they work on different rows.";
            return Optional.of(wrong(run, index, sentence, List.of()));
        }
        return checkFinalState(run, index, allowed);
    }

    private Optional<Finding> checkFinalState(Race.Run run, int index, Allowed allowed) throws IOException {
        Answer actual = Answer.parse(run.state());
        List<Answer> expected = expectedStates(index, allowed);
        if (expected.stream().anyMatch(state -> actual.matches(state, false))) {
            return Optional.empty();
        }
        String sentence = allowed == Allowed.EITHER
                ? "In this order, the result isn't what you'd get if one client ran after the other."
                : "The result is wrong even if one client runs after the other.";
        return Optional.of(wrong(run, index, sentence, comparison(actual, expected)));
    }

    private List<Answer> expectedStates(int index, Allowed allowed) {
        List<Answer> both = key.states().get(index);
        return switch (allowed) {
            case A_FIRST -> List.of(both.getFirst());
            case B_FIRST -> List.of(both.getLast());
            case EITHER -> both;
        };
    }

    private static List<Exhibit> comparison(Answer actual, List<Answer> expected) {
        var tables = new ArrayList<>(actual.beside(expected.getFirst()));
        boolean orderMatters = !expected.getLast().matches(expected.getFirst(), false);
        if (orderMatters) {
            tables.add(1, expected.getLast().exhibit("Also right, with B first"));
        }
        return tables;
    }

    private Finding wrong(Race.Run run, int index, String sentence, List<Exhibit> results) {
        WrittenCase written = exercise.cases().get(index);
        var exhibits = new ArrayList<>(exhibits(exercise, written));
        exhibits.add(Exhibit.listing("What happened", run.story()));
        exhibits.addAll(results);
        return Finding.wrong(
                index, sentence, exhibits, written.database().rows().size());
    }

    /// Both clients' parameters, and the tables at the start.
    static List<Exhibit> exhibits(SqlExercise exercise, WrittenCase race) {
        var exhibits = new ArrayList<>(race.database().exhibits(exercise.schema()));
        String first = "For A, " + exhibits.getFirst().text();
        exhibits.set(0, Exhibit.note(first + " For B, " + Database.words(race.second()) + "."));
        return exhibits;
    }
}
