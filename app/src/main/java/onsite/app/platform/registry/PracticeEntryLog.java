package onsite.app.platform.registry;

import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.JournalEntries;
import onsite.app.platform.store.JournalEntry;
import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.JournalEntryKind.Trait;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.SubmissionId;
import onsite.coach.memory.Rating;
import onsite.exercise.ExerciseId;

/// A person's practice attempts. The newest entry for a cause wins.
public final class PracticeEntryLog {
    /// The rating that the person chose for a submission.
    public static final JournalEntryKind<Correction> CORRECTIONS =
            JournalEntryKind.of("correction", Correction.class, Trait.LATEST_WINS);

    private final Store store;
    private final JournalEntries<PracticeEntry> done;
    private final JournalEntries<Correction> corrections;

    public PracticeEntryLog(Journal journal) {
        this.store = journal.store();
        this.done = journal.entries(PracticeEntry.KIND);
        this.corrections = journal.entries(CORRECTIONS);
    }

    /// The rating that the person chose for a submission.
    record Correction(Rating rating) {}

    /// Adds the missing attempts. A submission keeps the rating that the person chose for it.
    public void add(List<PracticeEntry> all) {
        // Callers pass years of history, and others shouldn't wait while we compare it.
        List<PracticeEntry> rest = all.stream().dropWhile(this::has).toList();
        if (rest.isEmpty()) {
            return;
        }
        store.inTransaction(done.person(), () -> {
            for (PracticeEntry each : rest) {
                if (!has(each)) {
                    done.put(each.cause(), each, each.at());
                    correct(each.cause(), each.at());
                }
            }
        });
    }

    /// Adds the attempts whose causes have none yet.
    public void addUnknown(List<PracticeEntry> all) {
        add(all.stream().filter(each -> judged(each.cause()).isEmpty()).toList());
    }

    public void add(PracticeEntry one) {
        add(List.of(one));
    }

    /// Adds the attempts of an import in batches.
    ///
    /// @param at [ImportReceipt#at]
    public void addImported(List<PracticeEntry> all, Instant at) {
        Map<String, PracticeEntry> byCause = new LinkedHashMap<>();
        all.forEach(each -> byCause.put(each.cause(), each));
        var _ = done.addMissing(byCause, at);
    }

    /// Adds the person's word that they solved an exercise on another site, even if they took it back before.
    public void addListed(ExerciseId exercise, Instant solvedAt, Instant now) {
        PracticeEntry word = PracticeEntry.listed(exercise, solvedAt);
        done.put(word.cause(), word, now);
    }

    /// When the person solved an exercise on another site, according to a list that they imported.
    public Optional<Instant> listedAt(ExerciseId exercise) {
        return done.find(PracticeEntry.listed(exercise, Instant.EPOCH).cause())
                .filter(entry -> !entry.removed())
                .map(entry -> entry.body().at());
    }

    private boolean has(PracticeEntry one) {
        return judged(one.cause()).filter(one::equals).isPresent();
    }

    /// Overrides a submission's rating with the person's own.
    public void correct(SubmissionId submission, Rating rating, Instant at) {
        store.inTransaction(done.person(), () -> {
            corrections.put(submission.text(), new Correction(rating), at);
            correct(submission.text(), at);
        });
    }

    private void correct(String cause, Instant at) {
        corrections
                .find(cause)
                .map(chosen -> chosen.body().rating())
                .ifPresent(rating -> judged(cause).ifPresent(each -> done.put(cause, each.changed(rating), at)));
    }

    /// The latest automatic rating, ignoring the person's overrides.
    private Optional<PracticeEntry> judged(String cause) {
        return done.all(cause).reversed().stream()
                .map(JournalEntry::body)
                .filter(each -> !each.isChanged())
                .findFirst();
    }

    /// The person's latest self-rating of an exercise that wasn't undone.
    public Optional<PracticeEntry> lastRated(ExerciseId exercise) {
        return last(PracticeEntry.ownCauses(exercise), Instant.MAX);
    }

    /// The latest self-rating; if its timestamp is in the future, the one inserted last instead.
    public Optional<PracticeEntry> lastRated(ExerciseId exercise, Instant now) {
        return last(PracticeEntry.ownCauses(exercise), now);
    }

    /// The earliest self-rating, even if it was undone.
    public Optional<PracticeEntry> firstRated(ExerciseId exercise) {
        return first(PracticeEntry.ownCauses(exercise), "at, n");
    }

    /// The latest card review.
    public Optional<PracticeEntry> lastCard() {
        return lastCard(Instant.MAX);
    }

    /// The latest card review; if its timestamp is in the future, the one inserted last instead.
    public Optional<PracticeEntry> lastCard(Instant now) {
        return last(ExerciseId.CARD + ":", now);
    }

    private Optional<PracticeEntry> last(String causes, Instant now) {
        return first(causes, "at desc, n desc")
                .flatMap(last -> last.at().isAfter(now) ? first(causes, "n desc") : Optional.of(last));
    }

    private Optional<PracticeEntry> first(String causes, String order) {
        Set<String> later = new HashSet<>();
        // The subquery reads only an index.
        return done.first(
                        "and n in (select n from entries where person = :person and kind = :kind"
                                + " and id like :causes) order by "
                                + order,
                        Map.of("causes", causes + "%"),
                        row -> later.add(row.id()) && row.body().isPresent())
                .flatMap(JournalEntries.Row::body);
    }

    public void takeBack(PracticeEntry one, Instant at) {
        done.remove(one.cause(), at);
    }

    /// The newest entry's sequence number.
    public long newest() {
        return done.newest();
    }

    /// Changes when entries may have been erased, which [#after] doesn't report.
    public long erasures() {
        return store.journal(done.person()).erasures().newest();
    }

    /// A log entry.
    ///
    /// @param done empty if the person undid it
    /// @param at the latest one for a cause wins
    public record Added(String cause, Optional<PracticeEntry> done, Instant at) {}

    /// Streams the entries after a sequence number.
    public void after(long newest, Consumer<Added> taker) {
        done.each(
                "and n > :newest order by n",
                Map.of("newest", newest),
                row -> taker.accept(new Added(row.id(), row.body(), row.at())));
    }
}
