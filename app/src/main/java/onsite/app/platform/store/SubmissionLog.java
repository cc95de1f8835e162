package onsite.app.platform.store;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import onsite.app.platform.store.StoredSubmission.Judged;
import onsite.app.platform.store.database.PostgreSqlBackend;
import onsite.app.platform.text.JudgementJson;
import onsite.exercise.ExerciseId;
import onsite.exercise.Judgement;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import onsite.exercise.Verdict;
import org.jdbi.v3.core.JdbiException;
import org.jdbi.v3.core.result.RowView;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The append-only log of everybody's submissions and their judgements.
public final class SubmissionLog {
    private static final Logger log = LoggerFactory.getLogger(SubmissionLog.class);

    static final String ROWS = rows("j.judgement");

    /// Selects an empty string for a long judgement, such as one with a lab's replay, unless lists show more than
    /// its verdict.
    static final String BRIEF_ROWS = rows("case when octet_length(j.judgement) > 32768 and s.stated_time is null"
            + " and j.verdict <> 'CE' then '' else j.judgement end");

    /// Selects an empty string for every judgement.
    static final String VERDICT_ROWS = rows("case when j.verdict is not null then '' end");

    private final Store store;

    SubmissionLog(Store store) {
        this.store = store;
    }

    private static String rows(String judgement) {
        return "select s.n, s.id, s.exercise, s.language, s.files, s.stated_time, s.scope, s.inputs, s.at, s.owed, "
                + judgement
                + " as judgement, j.verdict, j.at as judged_at, j.explained"
                + " from submissions s left join judgements j on j.submission = s.id ";
    }

    /// Also records the person's time zone: they may travel before Onsite rates the submission.
    public void acceptHere(PersonId person, SubmissionId id, Submission submission, TestScope scope, Instant at) {
        store.journal(person).zones().note(ZoneId.systemDefault(), at);
        accept(person, id, submission, scope, at);
    }

    /// Stores a solution that was written on another site, at its original time.
    public SubmissionId acceptImported(PersonId person, Submission submission, Instant at) {
        var id = new SubmissionId(SubmissionId.next(at, RandomGenerator.getDefault()) + SubmissionId.IMPORTED);
        accept(person, id, submission, new TestScope.All(), at);
        return id;
    }

    /// The submission is durable when this returns.
    public void accept(PersonId person, SubmissionId id, Submission submission, TestScope scope, Instant at) {
        store.write(
                person,
                handle -> handle.createUpdate(
                                "insert into submissions (person, id, exercise, language, files, stated_time, scope,"
                                        + " inputs, at) values (:person, :id, :exercise, :language, :files, :stated,"
                                        + " :scope, :inputs, :at)")
                        .bind("person", person.n())
                        .bind("id", id)
                        .bind("exercise", submission.exercise())
                        .bind("language", submission.language().id())
                        .bind("files", ColumnCodecs.files(submission.files()))
                        .bind("stated", ColumnCodecs.growth(submission.statedTime()))
                        .bind("scope", ColumnCodecs.scopeWord(scope))
                        .bind("inputs", ColumnCodecs.inputs(scope))
                        .bind("at", at)
                        .execute());
    }

    /// The scope in which a submission and its judgement change: its owner's. Inside a transaction, it doesn't look
    /// the owner up, because a worker may not read that column.
    public WriteScope scopeOf(SubmissionId id) {
        return store.currentScope()
                .or(() -> store.isShared() ? owner(id) : Optional.empty())
                .orElse(GroupScope.EVERYTHING);
    }

    /// Not for a worker, which may not read that column.
    public Optional<PersonId> owner(SubmissionId id) {
        return store.value(Long.class, "select person from submissions where id = ?", id)
                .map(PersonId::new);
    }

    /// A serialized judgement. Create it before the transaction, because serializing takes time.
    public record Written(Verdict verdict, String json, Instant at, boolean explained) {
        public static Written of(Judgement judgement, Instant at, boolean explained) {
            ExerciseId exercise = judgement.exercise();
            boolean hasHiddenTests = exercise.is(ExerciseId.PROBLEM) || exercise.is("levels");
            String json = JudgementJson.text(hasHiddenTests ? judgement.abridged() : judgement);
            return new Written(judgement.verdict(), json, at, explained);
        }
    }

    /// Adds the verdict on a submission. [#judged] adds its explanation later.
    public void announced(SubmissionId id, Judgement verdict, Instant at) {
        add(id, Written.of(verdict, at, false));
    }

    /// Adds the judgement of a submission, or completes the one that was announced. Ignores a
    /// second judgement of the same submission, unless the first is damaged.
    public void judged(SubmissionId id, Judgement judgement, Instant at) {
        add(id, Written.of(judgement, at, true));
    }

    /// Parses the stored judgement only on a conflict, to see whether it's damaged.
    public void add(SubmissionId id, Written judgement) {
        store.inTransaction(scopeOf(id), () -> {
            if (insert(id, judgement) == 0
                    && find(id).flatMap(StoredSubmission::judged).isEmpty()) {
                store.update("delete from judgements where submission = ?", id);
                insert(id, judgement);
            }
        });
    }

    /// Submissions whose verdicts may still get an explanation.
    public List<SubmissionId> unexplained() {
        return ids("select submission as id from judgements where explained = 0");
    }

    /// Marks a verdict as final, although its explanation was interrupted.
    public void endExplanation(SubmissionId id) {
        store.update(scopeOf(id), "update judgements set explained = 1 where submission = ?", id);
    }

    public Optional<StoredSubmission> find(SubmissionId id) {
        return store.read(handle ->
                LenientRowReader.first(handle.select(ROWS + "where s.id = ?", id), SubmissionLog::submission));
    }

    /// Like [#isOfRound], and also true for a worker that may not read journals.
    public boolean mayBeOfRound(SubmissionId id) {
        try {
            return isOfRound(id);
        } catch (JdbiException e) {
            if (PostgreSqlBackend.isForbidden(e)) {
                return true;
            }
            throw e;
        }
    }

    /// Whether it was submitted in a mock round's editor.
    public boolean isOfRound(SubmissionId id) {
        record Sender(PersonId person, Instant at) {}
        return store.read(handle -> LenientRowReader.first(
                        handle.select("select person, at from submissions where id = ?", id),
                        row -> new Sender(
                                new PersonId(row.getColumn("person", Long.class)), row.getColumn("at", Instant.class))))
                .filter(sender -> store.journal(sender.person())
                        .entries(LinkedKind.SESSION.json())
                        .first("and at >= :at", Map.of("at", sender.at()), row -> isAbout(row, id))
                        .isPresent())
                .isPresent();
    }

    /// Submissions that await a judgement, oldest first. Leaves out runs on samples and custom input, because
    /// nobody is waiting for them anymore, and those from an export, because nobody has asked for a verdict.
    public List<SubmissionId> owed() {
        return ids("select id from submissions where scope = 'all' and owed = 1"
                + " and id not in (select submission from judgements) order by n");
    }

    private List<SubmissionId> ids(String query) {
        return store.read(handle ->
                LenientRowReader.list(handle.createQuery(query), row -> row.getColumn("id", SubmissionId.class)));
    }

    /// Records that somebody asked for a verdict on this imported submission.
    public void owe(SubmissionId id) {
        store.update(scopeOf(id), "update submissions set owed = 1 where id = ?", id);
    }

    /// Cancels the judging of an imported submission, unless it has begun.
    public void withdraw(SubmissionId id) {
        store.inTransaction(scopeOf(id), () -> {
            store.update("update submissions set owed = 0 where id = ?", id);
            if (store.isShared()) {
                store.update("delete from jobs where task_instance = ? and not picked", id);
            }
        });
    }

    /// @return 0 if the submission was erased meanwhile, or has a judgement that this one doesn't complete
    private int insert(SubmissionId id, Written judged) {
        String upsert = "insert into judgements (submission, verdict, judgement, at, explained)"
                + " select id, ?, ?, ?, ? from submissions where id = ?"
                + " on conflict (submission) do update set judgement = excluded.judgement, explained = 1 where"
                + " judgements.explained = 0 and excluded.explained = 1 and judgements.verdict = excluded.verdict";
        return store.update(
                upsert, judged.verdict().code(), judged.json(), judged.at(), judged.explained() ? 1 : 0, id);
    }

    static StoredSubmission submission(RowView row) {
        return submission(row, JudgementJson::read);
    }

    /// Reads one of the [#BRIEF_ROWS] or [#VERDICT_ROWS].
    static StoredSubmission brief(RowView row) {
        return submission(row, json -> json.isEmpty() ? verdict(row) : JudgementJson.read(json));
    }

    private static Judgement verdict(RowView row) {
        String code = row.getColumn("verdict", String.class);
        return new Judgement(
                Verdict.ofCode(code).orElseThrow(() -> new StoreException("'" + code + "' is not a verdict.")),
                row.getColumn("exercise", ExerciseId.class),
                ColumnCodecs.language(row.getColumn("language", String.class)),
                0,
                0,
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.empty(),
                Judgement.Timings.NONE,
                0,
                "");
    }

    private static StoredSubmission submission(RowView row, Function<String, Judgement> read) {
        TestScope scope = scope(row);
        return new StoredSubmission(
                row.getColumn("id", SubmissionId.class),
                submitted(row),
                scope,
                row.getColumn("at", Instant.class),
                row.getColumn("owed", Integer.class) == 1
                        && scope instanceof TestScope.All
                        && row.getColumn("judgement", String.class) == null,
                judged(row, read));
    }

    public static Submission submitted(RowView row) {
        return new Submission(
                row.getColumn("exercise", ExerciseId.class),
                ColumnCodecs.language(row.getColumn("language", String.class)),
                ColumnCodecs.readFiles(row.getColumn("files", String.class)),
                ColumnCodecs.readGrowth(row.getColumn("stated_time", String.class)));
    }

    public static TestScope scope(RowView row) {
        return ColumnCodecs.readScope(row.getColumn("scope", String.class), row.getColumn("inputs", String.class));
    }

    /// @return empty if the judgement can't be read, so that the submission can be judged again
    private static Optional<Judged> judged(RowView row, Function<String, Judgement> read) {
        String judgement = row.getColumn("judgement", String.class);
        if (judgement == null) {
            return Optional.empty();
        }
        try {
            return Optional.of(new Judged(
                    read.apply(judgement),
                    row.getColumn("judged_at", Instant.class),
                    row.getColumn("explained", Integer.class) == 1));
        } catch (IllegalArgumentException | StoreException e) {
            log.warn("submission {} has a damaged judgement: {}", row.getColumn("id", String.class), e.getMessage());
            return Optional.empty();
        }
    }

    private static boolean isAbout(JournalEntries.Row<JsonNode> event, SubmissionId id) {
        return event.body()
                .filter(json -> json.at("/body/submission").asText().equals(id.text()))
                .isPresent();
    }
}
