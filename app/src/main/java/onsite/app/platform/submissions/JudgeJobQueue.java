package onsite.app.platform.submissions;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import javax.sql.DataSource;
import onsite.app.platform.registry.PastedProblem;
import onsite.app.platform.store.GroupScope;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.store.SubmissionLog.Written;
import onsite.app.platform.store.WriteScope;
import onsite.app.platform.text.RecordJson;
import onsite.catalog.PastedPackage;
import onsite.exercise.ExerciseId;
import onsite.exercise.Judgement;
import onsite.exercise.Language;
import onsite.exercise.Submission;

/// A group's queue of submissions to judge. Only for PostgreSQL.
///
/// db-scheduler hands the rows to workers, and reclaims them from dead ones. This class adds and removes them, because
/// that has to happen in the transaction of the submission or its judgement.
///
/// Scheduling is round-robin by person: a person's first job has priority 0, the second -1, and so on. When one is
/// done, the others move up, each to the back of its new priority level. Imported solutions take turns far below
/// those levels, and never move up.
public final class JudgeJobQueue {
    public static final String TABLE = "jobs";
    public static final String TASK = "judge";

    /// The topic of the signal that a job is waiting.
    public static final String ADDED = "job";

    /// The topic of the signal that a submission has its verdict or explanation. The text is its
    /// id.
    public static final String JUDGED = "judged";

    private static final int IMPORT_PRIORITY = -1000;
    private static final int IMPORTS_PER_WRITE = 250;

    /// Narrows a [#condition] to the jobs that somebody is waiting for.
    public static final String WITHOUT_IMPORTS = " and jobs.priority > " + IMPORT_PRIORITY;

    /// Narrows a [#condition] to built-in exercises.
    public static final String WITHOUT_PASTED = " and jobs.pasted is null";

    private static final String LACKS_JOB =
            "s.owed = 1 and not exists (select 1 from judgements where submission = s.id)"
                    + " and not exists (select 1 from jobs where task_instance = s.id)";

    private static final String INSERT = "insert into jobs (task_name, task_instance, execution_time, priority,"
            + " picked, version, person, edition, language, timed, added)";

    /// A minute early, so that a job is due for a worker whose clock is a little behind.
    private static final String DUE = "clock_timestamp() - interval '1 minute'";

    private static final String STRANDED = "not exists (select 1 from machines m where m.edition = jobs.edition"
            + " and jobs.language = any (string_to_array(m.languages, ' '))"
            + " and (jobs.pasted is null or m.takes_pasted = 1) and "
            + ServerHeartbeatRegistry.ALIVE
            + ")";

    private final Store store;

    public JudgeJobQueue(Store store) {
        this.store = store;
    }

    /// @param ahead how many jobs go first
    /// @param stranded whether no live worker may take it
    public record Job(SubmissionId id, boolean taken, int ahead, Duration age, boolean stranded) {}

    private record Imported(PersonId person, String id) {}

    /// For db-scheduler.
    public DataSource source() {
        return store.source();
    }

    /// Whether the verdict depends on how fast the code runs.
    public static boolean isTimed(Submission submission) {
        return submission.exercise().is(ExerciseId.PROBLEM);
    }

    /// The end of a `where` clause that selects what a worker may take.
    ///
    /// @param edition letters and digits
    public static String condition(String edition, Set<Language> languages, boolean timed) {
        return " and edition = '%s' and timed = %d and language = any (string_to_array('%s', ' '))"
                .formatted(
                        edition,
                        timed ? 1 : 0,
                        languages.stream().map(Language::id).collect(Collectors.joining(" ")));
    }

    /// Adds the job for a stored submission, unless it has one, and wakes the workers.
    ///
    /// @return how many jobs its owner has now, not counting imports
    public int add(SubmissionId id, Submission submission, String edition) {
        return store.write(store.submissions().scopeOf(id), handle -> {
            handle.createUpdate(INSERT
                            + " select :task, s.id, "
                            + DUE
                            + ", -(select count(*) from jobs where person = s.person" + WITHOUT_IMPORTS + "),"
                            + " false, 1, s.person, :edition, s.language, :timed, now()"
                            + " from submissions s where s.id = :id on conflict do nothing")
                    .bind("task", TASK)
                    .bind("id", id)
                    .bind("edition", edition)
                    .bind("timed", isTimed(submission) ? 1 : 0)
                    .execute();
            if (submission.exercise().isPasted()) {
                attachPasted(id, submission.exercise());
            }
            store.signals().send(ADDED, String.valueOf(isTimed(submission)));
            return (int) store.number(
                    "select count(*) from jobs where person = (select person from submissions where id = ?)"
                            + WITHOUT_IMPORTS,
                    id);
        });
    }

    private void attachPasted(SubmissionId id, ExerciseId exercise) {
        store.submissions()
                .owner(id)
                .flatMap(person -> store.journal(person)
                        .entries(PastedProblem.KIND)
                        .find(exercise.slug().text()))
                .flatMap(entry -> entry.body().ready())
                .ifPresent(files -> store.update(
                        "update jobs set pasted = ? where task_instance = ?", RecordJson.write(files), id));
    }

    /// Whose job it is. Workers may not read that from the submission.
    public Optional<PersonId> person(SubmissionId id) {
        return store.value(Long.class, "select person from jobs where task_instance = ?", id)
                .map(PersonId::new);
    }

    /// The pasted problem that a job carries, as it was when the job was added.
    public Optional<PastedPackage> pasted(SubmissionId id) {
        return store.value(String.class, "select pasted from jobs where task_instance = ? and pasted is not null", id)
                .map(json -> RecordJson.read(json, PastedPackage.class));
    }

    /// Adds a job for each imported solution that awaits a verdict. Searches for them without a lock.
    public void addImported(String edition) {
        String query = "select s.person, s.id from submissions s where s.id like ? and " + LACKS_JOB + " order by s.n";
        List<Imported> waiting = store.list(
                query,
                (row, _) -> new Imported(new PersonId(row.getLong(1)), row.getString(2)),
                "%" + SubmissionId.IMPORTED);
        Map<PersonId, List<String>> byPerson = waiting.stream()
                .collect(Collectors.groupingBy(
                        Imported::person, LinkedHashMap::new, Collectors.mapping(Imported::id, Collectors.toList())));
        byPerson.forEach((person, ids) -> ids.stream()
                .gather(Gatherers.windowFixed(IMPORTS_PER_WRITE))
                .forEach(batch -> addImported(person, batch, edition)));
    }

    /// All of them count as timed, so that one pool of slots limits how many run at once.
    private void addImported(PersonId person, List<String> ids, String edition) {
        String statement = INSERT + " select :task, s.id, " + DUE
                + ", :priority - row_number() over (order by s.n),"
                + " false, 1, s.person, :edition, s.language, 1, now()"
                + " from submissions s where s.id in (<ids>) and " + LACKS_JOB + " on conflict do nothing";
        store.write(
                person,
                handle -> handle.createUpdate(statement)
                        .bind("task", TASK)
                        .bind("priority", IMPORT_PRIORITY)
                        .bind("edition", edition)
                        .bindList("ids", ids)
                        .execute());
        store.signals().send(ADDED, "true");
    }

    /// Stores a verdict whose explanation follows, unless the submission has one.
    public void announce(SubmissionId id, Judgement verdict, Instant at) {
        Written written = Written.of(verdict, at, false);
        store.inTransaction(scopeOf(id), () -> {
            store.submissions().add(id, written);
            store.signals().send(JUDGED, id.text());
        });
    }

    /// Stores the judgement and removes the job. A verdict that is stored already stays as it is.
    ///
    /// @param judgement empty if there is nothing to add to what is stored
    public void finish(SubmissionId id, Optional<Judgement> judgement, Instant at) {
        Optional<Written> written = judgement.map(each -> Written.of(each, at, true));
        store.inTransaction(scopeOf(id), () -> {
            written.ifPresent(each -> store.submissions().add(id, each));
            store.submissions().endExplanation(id);
            remove(id);
            store.signals().send(JUDGED, id.text());
        });
    }

    /// A worker can only learn the owner from the job. That's gone if another worker has finished it first.
    private WriteScope scopeOf(SubmissionId id) {
        return store.value(Long.class, "select person from jobs where task_instance = ?", id)
                .<WriteScope>map(PersonId::new)
                .orElse(GroupScope.EVERYTHING);
    }

    private void remove(SubmissionId id) {
        String statement = "with done as (delete from jobs where task_instance = ? returning person, priority)"
                + " update jobs set priority = jobs.priority + 1, execution_time = greatest(execution_time, " + DUE
                + ")"
                + " from done where jobs.person = done.person and jobs.priority < done.priority" + WITHOUT_IMPORTS;
        store.update(statement, id);
    }

    public boolean has(SubmissionId id) {
        return store.number("select count(*) from jobs where task_instance = ?", id) > 0;
    }

    /// Every job, in the order in which workers take them.
    public List<Job> all() {
        return store.read(handle -> handle.createQuery("select task_instance, picked, row_number() over (partition by"
                        + " picked, timed order by priority desc, execution_time) - 1,"
                        + " extract(epoch from now() - added) * 1000, "
                        + STRANDED
                        + " from jobs order by priority desc, execution_time")
                .map((row, _) -> new Job(
                        new SubmissionId(row.getString(1)),
                        row.getBoolean(2),
                        row.getInt(3),
                        Duration.ofMillis((long) row.getDouble(4)),
                        row.getBoolean(5)))
                .list());
    }

    /// Moves jobs to this edition if no server has theirs anymore and no worker may take them, as after an upgrade.
    public void adopt(String edition) {
        String living = "select edition from machines m where m.cores = 0 and " + ServerHeartbeatRegistry.ALIVE;
        String orphaned = " where not picked and edition not in (" + living + ") and " + STRANDED;
        for (PersonId person :
                store.list("select distinct person from jobs" + orphaned, (row, _) -> new PersonId(row.getLong(1)))) {
            store.update(person, "update jobs set edition = ?" + orphaned + " and person = ?", edition, person.n());
        }
    }
}
