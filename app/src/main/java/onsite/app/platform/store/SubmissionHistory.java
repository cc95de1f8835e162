package onsite.app.platform.store;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import onsite.app.platform.store.export.ImportLog;
import onsite.app.platform.store.export.MergeUndo;
import onsite.app.platform.text.RecordJson;
import onsite.exercise.ExerciseId;
import onsite.exercise.Language;
import onsite.exercise.Verdict;
import org.jdbi.v3.core.result.RowView;

/// Read-only queries on one person's submissions.
public final class SubmissionHistory {
    private static final String COUNTS = "and s.scope = 'all' ";
    private static final String OF = "and s.exercise = :exercise ";
    private static final String BEFORE = "and s.n < (select n from submissions where id = :before) ";

    private final Store store;
    private final PersonId person;

    SubmissionHistory(Store store, PersonId person) {
        this.store = store;
        this.person = person;
    }

    public Optional<StoredSubmission> find(SubmissionId id) {
        return first("and s.id = :id", Map.of("id", id));
    }

    private Optional<StoredSubmission> first(String condition, Map<String, ?> values) {
        return list(SubmissionLog.ROWS, SubmissionLog::submission, condition, values, 1).stream()
                .findFirst();
    }

    /// The newest first.
    private List<StoredSubmission> list(
            String rows,
            Function<RowView, StoredSubmission> reader,
            String condition,
            Map<String, ?> values,
            int limit) {
        // Without an exercise, the person's index would have the database sort all their rows, with
        // their long judgements. "+ 0" makes it walk the table backward instead, and stop early.
        // A group's table is mostly other people's, and its driver fetches every row that matches.
        String whose = values.containsKey("exercise") || store.isShared() ? "s.person" : "s.person + 0";
        String order = " order by s.n desc" + (store.isShared() ? " limit " + limit : "");
        return store.read(handle -> LenientRowReader.list(
                handle.createQuery(rows + "where " + whose + " = :person" + ImportLog.NOT_RETRACTED + condition + order)
                        .bind("person", person.n())
                        .bindMap(values),
                reader,
                limit));
    }

    /// Submission statistics for one exercise in one language, without runs on samples and custom input.
    ///
    /// @param submissions at least 1
    /// @param lastAt when the newest was received
    public record Standing(ExerciseId exercise, Language language, int submissions, boolean solved, Instant lastAt) {}

    public List<Standing> standings() {
        var retractions = store.journal(person).entries(ImportLog.RETRACTIONS);
        var undone = store.journal(person).entries(MergeUndo.MARKS);
        return store.cache()
                .get(
                        person,
                        "standings",
                        () -> List.of(progress(), retractions.newest(), undone.newest()),
                        () -> List.copyOf(readStandings()));
    }

    /// Changes with every submission of this person, and when one is accepted.
    private Object progress() {
        // Single-user mode can skip the join, which is slow after years of practice.
        String query = person.equals(PersonId.LOCAL)
                ? "select (select max(n) from submissions) as submitted, count(*) as accepted"
                        + " from judgements where verdict = :accepted"
                : "select max(s.n) as submitted, count(j.submission) as accepted from submissions s"
                        + " left join judgements j on j.submission = s.id and j.verdict = :accepted"
                        + " where s.scope = 'all' and s.person = "
                        + person.n();
        return store.read(handle -> handle.createQuery(query)
                .bind("accepted", Verdict.ACCEPTED.code())
                .mapToMap()
                .one());
    }

    private List<Standing> readStandings() {
        return store.read(handle -> LenientRowReader.list(
                handle.createQuery(
                                // Covered by indexes, so no long judgement is read.
                                "select s.exercise, s.language, count(*) as submissions, max(s.at) as last_at,"
                                        + " max(case when s.id in (select j.submission from judgements j"
                                        + " where j.verdict = :accepted) then 1 else 0 end) as solved"
                                        + " from submissions s where s.person = :person"
                                        + " and s.scope = 'all' and s.at between 0 and :end" + ImportLog.NOT_RETRACTED
                                        + " group by s.exercise, s.language")
                        .bind("person", person.n())
                        .bind("end", RecordJson.TIME_END.toEpochMilli() - 1)
                        .bind("accepted", Verdict.ACCEPTED.code()),
                row -> new Standing(
                        row.getColumn("exercise", ExerciseId.class),
                        ColumnCodecs.language(row.getColumn("language", String.class)),
                        row.getColumn("submissions", Integer.class),
                        row.getColumn("solved", Integer.class) == 1,
                        row.getColumn("last_at", Instant.class))));
    }

    /// Submissions that count, newest first. Of a long judgement, they may have only the verdict;
    /// [#find] has all of it.
    ///
    /// @param exercise only for this one, when given
    /// @param before only those older than this one, when given
    public List<StoredSubmission> newest(Optional<ExerciseId> exercise, Optional<SubmissionId> before, int limit) {
        Map<String, Object> values = new HashMap<>();
        exercise.ifPresent(id -> values.put("exercise", id));
        before.ifPresent(id -> values.put("before", id));
        return list(
                SubmissionLog.BRIEF_ROWS,
                SubmissionLog::brief,
                COUNTS + (exercise.isPresent() ? OF : "") + (before.isPresent() ? BEFORE : ""),
                values,
                limit);
    }

    /// Submissions that count, newest first, with only the verdict of each judgement.
    public List<StoredSubmission> newestVerdicts(int limit) {
        return list(SubmissionLog.VERDICT_ROWS, SubmissionLog::brief, COUNTS, Map.of(), limit);
    }

    /// The newest run of an exercise, on whatever tests.
    public Optional<StoredSubmission> lastRun(ExerciseId exercise) {
        return first(OF, Map.of("exercise", exercise));
    }

    /// The newest submission for an exercise that was accepted.
    ///
    /// @param before only those older than this one, when given
    public Optional<StoredSubmission> lastAccepted(ExerciseId exercise, Optional<SubmissionId> before) {
        Map<String, Object> values = new HashMap<>();
        values.put("exercise", exercise);
        values.put("accepted", Verdict.ACCEPTED.code());
        before.ifPresent(id -> values.put("before", id));
        return first(COUNTS + OF + "and j.verdict = :accepted " + (before.isPresent() ? BEFORE : ""), values);
    }

    /// The submission that counts before this one, for the same exercise in the same language.
    public Optional<StoredSubmission> previous(StoredSubmission later) {
        return first(
                COUNTS + OF + BEFORE + "and s.language = :language",
                Map.of(
                        "exercise", later.submission().exercise(),
                        "language", later.submission().language().id(),
                        "before", later.id()));
    }
}
