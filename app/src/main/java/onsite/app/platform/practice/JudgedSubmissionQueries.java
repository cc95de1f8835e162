package onsite.app.platform.practice;

import java.time.Instant;
import java.util.List;
import onsite.app.platform.registry.PracticeEntry;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.LenientRowReader;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.store.export.ImportLog;
import onsite.exercise.ExerciseId;

/// Finds one person's judged submissions, for rating their practice.
public final class JudgedSubmissionQueries {
    private static final String JUDGED =
            " from submissions s join judgements j on j.submission = s.id where s.person = :person";

    private static final String COUNTS = JUDGED + ImportLog.NOT_RETRACTED + " and s.scope = 'all'";

    /// A provisional rating doesn't count. Only a stated complexity leads to one, which saves reading most bodies.
    private static final String RATED =
            "exists (select 1 from entries e where e.person = :person and e.kind = 'done' and e.id = s.id"
                    + " and (s.stated_time is null or coalesce(e.body, '') not like '%" + PracticeEntry.PROVISIONAL
                    + "%'))";

    private final Store store;
    private final PersonId person;

    public JudgedSubmissionQueries(Journal journal) {
        this.store = journal.store();
        this.person = journal.person();
    }

    /// A judged submission on all tests.
    ///
    /// @param exercise under whose id it was submitted
    /// @param verdict its code, such as `AC`
    /// @param stated whether a complexity was stated with it
    /// @param explained false while the judge is still measuring
    /// @param rated whether the journal has a final practice entry for it
    public record Attempt(
            SubmissionId id,
            ExerciseId exercise,
            String verdict,
            boolean stated,
            boolean explained,
            boolean rated,
            Instant at) {}

    /// A number that grows with each of this person's verdicts, and again with its explanation.
    public long judgements() {
        return store.cache().stamp(person, "judgements", this::countJudgements);
    }

    private long countJudgements() {
        // Single-user mode can skip the join, which is slow after years of practice.
        String query = person.equals(PersonId.LOCAL)
                ? "select 2 * count(*) - (select count(*) from judgements where explained = 0) from judgements"
                : "select coalesce(sum(1 + j.explained), 0)" + JUDGED.replace(":person", String.valueOf(person.n()));
        return store.number(query);
    }

    /// @param exercises that have judged submissions without a final rating
    /// @param rated every submission up to this number has one, so the next search can skip them
    public record Unrated(List<ExerciseId> exercises, long rated) {}

    /// @param rated the watermark from an earlier result, or 0
    public Unrated unrated(long rated) {
        record Open(long n, ExerciseId exercise, boolean judged) {}
        long newest = store.number("select coalesce(max(n), 0) from submissions where person = ?", person.n());
        List<Open> open = store.read(handle -> LenientRowReader.list(
                handle.createQuery("select s.n, s.exercise, (select count(*) from judgements j"
                                + " where j.submission = s.id) as judged"
                                + " from submissions s where s.person = :person"
                                + " and s.scope = 'all' and s.n + 0 > :rated and not " + RATED
                                + ImportLog.NOT_RETRACTED)
                        .bind("person", person.n())
                        .bind("rated", rated),
                row -> new Open(
                        row.getColumn("n", Long.class),
                        row.getColumn("exercise", ExerciseId.class),
                        row.getColumn("judged", Integer.class) == 1)));
        return new Unrated(
                open.stream()
                        .filter(Open::judged)
                        .map(Open::exercise)
                        .distinct()
                        .toList(),
                open.stream().mapToLong(each -> each.n() - 1).reduce(newest, Math::min));
    }

    /// The judged submissions under these ids, oldest first.
    public List<Attempt> of(List<ExerciseId> exercises) {
        return store.read(handle -> LenientRowReader.list(
                handle.createQuery("select s.id, s.exercise, j.verdict, s.stated_time, s.at,"
                                + " case when s.id in (select submission from judgements where explained = 0)"
                                + " then 0 else 1 end as explained,"
                                + " case when "
                                + RATED
                                + " then 1 else 0 end as rated"
                                + COUNTS
                                + " and s.exercise in (<exercises>) order by s.at, s.n")
                        .bind("person", person.n())
                        .bindList("exercises", exercises),
                row -> new Attempt(
                        row.getColumn("id", SubmissionId.class),
                        row.getColumn("exercise", ExerciseId.class),
                        row.getColumn("verdict", String.class),
                        row.getColumn("stated_time", String.class) != null,
                        row.getColumn("explained", Integer.class) == 1,
                        row.getColumn("rated", Integer.class) == 1,
                        row.getColumn("at", Instant.class))));
    }
}
