package onsite.app.group.teaching;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import onsite.app.platform.registry.ExerciseStage;
import onsite.app.platform.registry.LessonEntries;
import onsite.app.platform.registry.PracticeEntry;
import onsite.app.platform.rounds.InterviewLoopPlan;
import onsite.app.platform.rounds.MockEvent;
import onsite.app.platform.rounds.MockEventLog;
import onsite.app.platform.schedule.AssignmentStore;
import onsite.app.platform.schedule.StoredInterviewTarget;
import onsite.app.platform.store.ColumnCodecs;
import onsite.app.platform.store.JournalEntries;
import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.LenientRowReader;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.SessionId;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.store.export.MergeUndo;
import onsite.app.platform.text.JudgementJson;
import onsite.app.platform.text.RecordJson;
import onsite.exercise.ExerciseId;
import onsite.exercise.Judgement;
import onsite.exercise.Verdict;
import org.jdbi.v3.core.statement.Query;

/// Read-only queries on members' progress, for teachers' pages. Never
/// reads code. Each method is one query, however many people there are.
public final class AssignmentProgressQueries {
    /// Work on another site doesn't complete an assignment, because its date is only the member's word.
    private static final String NOT_IMPORTED = "id not like '%" + SubmissionId.IMPORTED + "' and ";

    private static final String JUDGED =
            " from submissions s join judgements j on j.submission = s.id where s." + NOT_IMPORTED;

    /// An explained judgement never changes, and parsing hundreds of them would take most of a page's time.
    private static final Cache<SubmissionId, Optional<FailedTest>> EXPLAINED =
            Caffeine.newBuilder().maximumSize(2_000).executor(Runnable::run).build();

    private final Store store;
    private final String whose;

    /// @param whose a SQL predicate on the column `person`, such as `= 7`
    private AssignmentProgressQueries(Store store, String whose) {
        this.store = store;
        this.whose = whose;
    }

    /// The teachers' view. Each query includes only the people who consent at that moment.
    static AssignmentProgressQueries shared(AssignmentStore assignments) {
        return new AssignmentProgressQueries(assignments.store(), "in (select person from consents where shares = 1)");
    }

    /// Like [#shared], but only for those who let teachers see what they've finished.
    static AssignmentProgressQueries sharedCompletion(AssignmentStore assignments) {
        return new AssignmentProgressQueries(
                assignments.store(), "in (select person from consents where completion = 1)");
    }

    /// One person's view of what [#shared] would show about them.
    static AssignmentProgressQueries own(AssignmentStore assignments, PersonId person) {
        return new AssignmentProgressQueries(assignments.store(), "= " + person.n());
    }

    /// Key for one person and one exercise or stage.
    public record Work(PersonId person, ExerciseId exercise) {}

    /// A submission, or a run on the samples or on custom input.
    ///
    /// @param verdict empty while it's queued, and for custom input
    /// @param submitted whether it ran on all tests
    public record Run(SubmissionId id, Work work, Optional<Verdict> verdict, boolean submitted, Instant at) {
        /// @param since a time for some people
        boolean isSince(Map<PersonId, Instant> since) {
            return !at.isBefore(since.getOrDefault(work.person(), Instant.MAX));
        }
    }

    /// A built-in test that a run failed, without the program's output.
    ///
    /// @param isSmallest whether the input is the smallest one that fails, instead of the test's own
    public record FailedTest(String name, Optional<String> input, Optional<String> expected, boolean isSmallest) {}

    public List<PersonId> people() {
        return store.list("select n from people where n " + whose, (row, _) -> new PersonId(row.getLong(1)));
    }

    /// The time of the first accepted submission, per person and exercise.
    public Map<Work, Instant> accepted(Set<ExerciseId> exercises) {
        if (exercises.isEmpty()) {
            return Map.of();
        }
        Map<String, ExerciseId> ids = byText(exercises);
        return list(
                        "select s.person, s.exercise, min(s.at)"
                                + JUDGED
                                + "s.person "
                                + whose
                                + notUndone("s") + " and s.exercise in (<exercises>) and s.scope = 'all'"
                                + " and j.verdict = 'AC' group by s.person, s.exercise",
                        query -> query.bindList("exercises", ids.keySet()),
                        row -> Map.entry(work(row.getLong(1), row.getString(2), ids), RecordJson.time(row.getLong(3))))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private String notUndone(String submissions) {
        return " and " + submissions + ".id not in " + MergeUndo.marked(whose);
    }

    /// The runs on exercises that the person hasn't solved yet, oldest first.
    public List<Run> unsolved(Set<ExerciseId> exercises, Instant since) {
        // PostgreSQL runs "not in" once, but may run "not exists" for each row.
        String isUnsolved = "(r.person, r.exercise) not in (select s.person, s.exercise" + JUDGED + "s.person " + whose
                + " and s.exercise in (<exercises>) and s.scope = 'all'" + notUndone("s") + " and j.verdict = 'AC')";
        return runs(exercises, since, isUnsolved);
    }

    /// The submissions and the runs on the examples, in every stage, oldest first.
    List<Run> tries(ExerciseId exercise, Instant since) {
        return runs(Set.copyOf(ExerciseStage.ids(exercise)), since, "r.scope <> 'custom'");
    }

    private List<Run> runs(Set<ExerciseId> exercises, Instant since, String condition) {
        if (exercises.isEmpty()) {
            return List.of();
        }
        Map<String, ExerciseId> ids = byText(exercises);
        return list(
                "select r.id, r.person, r.exercise, r.scope, r.at,"
                        + " (select verdict from judgements where submission = r.id)"
                        + " from submissions r where r." + NOT_IMPORTED + "r.person "
                        + whose
                        + notUndone("r") + " and r.exercise in (<exercises>) and r.at >= :since"
                        + " and " + condition + " order by r.at, r.n",
                query -> query.bindList("exercises", ids.keySet()).bind("since", since),
                row -> {
                    String scope = row.getString(4);
                    return new Run(
                            new SubmissionId(row.getString(1)),
                            work(row.getLong(2), row.getString(3), ids),
                            scope.equals("custom")
                                    ? Optional.empty()
                                    : Optional.ofNullable(row.getString(6)).flatMap(Verdict::ofCode),
                            scope.equals("all"),
                            RecordJson.time(row.getLong(5)));
                });
    }

    /// The first test that each of these runs failed. Only for coding problems, because in other
    /// exercises people write tests of their own.
    ///
    /// @param runs that this object has returned, so their owners consent
    public Map<SubmissionId, FailedTest> failedTests(Collection<SubmissionId> runs) {
        Map<SubmissionId, Optional<FailedTest>> known = new HashMap<>(EXPLAINED.getAllPresent(runs));
        List<SubmissionId> unknown =
                runs.stream().filter(id -> !known.containsKey(id)).toList();
        if (!unknown.isEmpty()) {
            record Read(SubmissionId id, Optional<FailedTest> test, boolean isExplained) {}
            List<Read> rows = list(
                    "select s.id, j.judgement, j.explained" + JUDGED + "s.person " + whose
                            + " and s.id in (<runs>) and s.scope <> 'custom' and s.exercise like 'problem:%'",
                    query -> query.bindList("runs", unknown),
                    row -> new Read(
                            new SubmissionId(row.getString(1)), failedTest(row.getString(2)), row.getInt(3) == 1));
            for (Read row : rows) {
                known.put(row.id(), row.test());
                if (row.isExplained()) {
                    EXPLAINED.put(row.id(), row.test());
                }
            }
        }
        Map<SubmissionId, FailedTest> tests = new HashMap<>();
        known.forEach((id, test) -> test.ifPresent(failed -> tests.put(id, failed)));
        return tests;
    }

    private static Optional<FailedTest> failedTest(String judgement) {
        return JudgementJson.read(ColumnCodecs.json(judgement))
                .failure()
                .filter(failure -> !failure.test().isEmpty())
                .map(AssignmentProgressQueries::failedTest);
    }

    private static FailedTest failedTest(Judgement.Failure failure) {
        return failure.smallest()
                .filter(smallest -> !smallest.input().isEmpty())
                .map(smallest -> new FailedTest(
                        failure.test(), Optional.of(smallest.input()), Optional.of(smallest.expected()), true))
                .orElseGet(() -> new FailedTest(failure.test(), failure.input(), failure.expected(), false));
    }

    /// Finds finished exercises that have no submissions, such as drills, with any grade.
    public Set<Work> finished(Set<ExerciseId> exercises) {
        if (exercises.isEmpty()) {
            return Set.of();
        }
        record Cause(PersonId person, String id) {}
        Map<Cause, Optional<PracticeEntry>> latest = new HashMap<>();
        // Entry ids begin with the exercise's id. A kind is only letters, so it's safe in SQL.
        String kinds = exercises.stream()
                .map(id -> "id like '" + id.kind() + ":%'")
                .distinct()
                .collect(Collectors.joining(" or ", "(", ")"));
        entries(PracticeEntry.KIND, kinds, (person, row) -> latest.put(new Cause(person, row.id()), row.body()));
        return latest.entrySet().stream()
                .flatMap(each -> each
                        .getValue()
                        .filter(done -> done.rating().isPresent() && !done.wasImported())
                        .filter(done -> exercises.contains(done.exercise()))
                        .map(done -> new Work(each.getKey().person(), done.exercise()))
                        .stream())
                .collect(Collectors.toSet());
    }

    /// The current journal entries about these lessons and worked designs.
    public Map<Work, JournalEntryKind.Text> lessonNotes(Set<ExerciseId> lessons) {
        if (lessons.isEmpty()) {
            return Map.of();
        }
        Map<String, ExerciseId> ids = byText(lessons);
        // An id has only letters, digits, hyphens and a colon, so it's safe in SQL.
        String isAssigned = "id in ('" + String.join("', '", ids.keySet()) + "')";
        Map<Work, JournalEntryKind.Text> notes = new HashMap<>();
        entries(LessonEntries.KIND, isAssigned, (person, row) -> {
            Work work = work(person.n(), row.id(), ids);
            row.body().ifPresentOrElse(note -> notes.put(work, note), () -> notes.remove(work));
        });
        return Collections.unmodifiableMap(notes);
    }

    /// Each person's current interview target.
    public Map<PersonId, StoredInterviewTarget> targets() {
        Map<PersonId, StoredInterviewTarget> targets = new HashMap<>();
        entries(
                StoredInterviewTarget.KIND,
                "id = ''",
                (person, row) -> row.body()
                        .ifPresentOrElse(target -> targets.put(person, target), () -> targets.remove(person)));
        return targets;
    }

    /// Mock loop progress events by person and session: a loop was generated, or a round began or ended.
    public Map<PersonId, Map<SessionId, List<MockEventLog.Event>>> loopEvents(Instant since) {
        Set<Class<? extends MockEvent>> wanted =
                Set.of(InterviewLoopPlan.class, MockEvent.Begun.class, MockEvent.Ended.class);
        String mayBeWanted = wanted.stream()
                .map(kind -> "body like '%" + RecordJson.write(kind.getSimpleName()) + "%'")
                .collect(Collectors.joining(" or ", "(", ")"));
        Map<PersonId, Map<SessionId, List<MockEventLog.Event>>> events = new HashMap<>();
        entries(MockEventLog.KIND, "at >= " + since.toEpochMilli() + " and " + mayBeWanted, (person, row) -> {
            if (row.body()
                            .filter(each -> wanted.contains(each.body().getClass()))
                            .isPresent()
                    && SessionId.of(row.id()).isPresent()) {
                MockEventLog.add(row, events.computeIfAbsent(person, _ -> new LinkedHashMap<>()));
            }
        });
        return events;
    }

    /// Streams matching entries, oldest first.
    private <T> void entries(
            JournalEntryKind<T> kind, String condition, BiConsumer<PersonId, JournalEntries.Row<T>> taker) {
        list(
                        "select person, id, body, at from entries where person "
                                + whose
                                + " and kind = :kind and "
                                + condition
                                + " order by at, n",
                        query -> query.bind("kind", kind.word()),
                        row -> Map.entry(
                                new PersonId(row.getLong(1)),
                                new JournalEntries.Row<>(
                                        row.getString(2),
                                        Optional.ofNullable(row.getString(3)).map(kind::read),
                                        RecordJson.time(row.getLong(4)))))
                .forEach(row -> taker.accept(row.getKey(), row.getValue()));
    }

    private <T> List<T> list(String sql, UnaryOperator<Query> bind, LenientRowReader.Reader<T> reader) {
        return store.read(handle -> {
            List<T> rows = new ArrayList<>();
            LenientRowReader.each(bind.apply(handle.createQuery(sql)), reader, rows::add);
            return rows;
        });
    }

    private static Map<String, ExerciseId> byText(Set<ExerciseId> exercises) {
        return exercises.stream().collect(Collectors.toMap(ExerciseId::text, id -> id));
    }

    /// Looks the id up, because parsing it for every row takes longer than the query.
    private static Work work(long person, String exercise, Map<String, ExerciseId> ids) {
        return new Work(
                new PersonId(person), Optional.ofNullable(ids.get(exercise)).orElseThrow());
    }
}
