package onsite.app.platform.registry;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.JournalEntries;
import onsite.app.platform.store.JournalEntry;
import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.Store;
import onsite.exercise.ExerciseId;
import onsite.exercise.KebabCaseEnum;
import onsite.exercise.Slug;

/// Records the clarifying questions, hints and editorials that a person used for an exercise.
public final class HintLog {
    /// Clarifying questions, hints and editorials used for an exercise.
    public static final JournalEntryKind<Step> KIND = JournalEntryKind.of("help", Step.class);

    /// Another look at a solution that was already open. It counts against a mock round, but reveals nothing and
    /// doesn't affect ratings.
    public static final Step REREAD = new Step(Help.EDITORIAL, 1);

    /// Keeps the numbers of the tutor's hints apart from the prepared ones.
    private static final int FIRST_TUTOR_HINT = 1_000_000;

    private final Store store;
    private final JournalEntries<TutorExchange> exchanges;
    private final JournalEntries<Step> steps;

    public HintLog(Journal journal) {
        this.store = journal.store();
        this.exchanges = journal.entries(TutorExchange.KIND);
        this.steps = journal.entries(KIND);
    }

    /// The name of an exercise in this log: a problem's slug, or one such as `object-parking-lot`.
    public static Slug name(ExerciseId exercise) {
        return exercise.is(ExerciseId.PROBLEM) ? exercise.slug() : new Slug(exercise.kind() + "-" + exercise.slug());
    }

    /// The kind of help.
    public enum Help implements KebabCaseEnum {
        /// A clarifying question; the item is its zero-based index.
        ASKED,
        /// A hint; the item is its zero-based index.
        HINT,
        /// The editorial was opened; the item is 0, except in [#REREAD].
        EDITORIAL
    }

    /// @param item see [Help]
    public record Step(Help kind, int item) {
        public Step {
            if (item < 0) {
                throw new IllegalArgumentException("an item is counted from 0, not " + item);
            }
        }
    }

    /// @param asked indexes of the clarifying questions that were asked
    /// @param hints indexes of the hints that were revealed
    public record Revealed(SortedSet<Integer> asked, SortedSet<Integer> hints, boolean editorial) {}

    /// Records a step, unless it was ever taken before.
    ///
    /// @param exercise as [#name] calls it
    public void record(Slug exercise, Help kind, int item, Instant at) {
        record(exercise, new Step(kind, item), Instant.EPOCH, at);
    }

    /// Records a step, unless it was already taken at or after `since`.
    public void record(Slug exercise, Step step, Instant since, Instant at) {
        store.inTransaction(steps.person(), () -> {
            if (steps(exercise, since).noneMatch(step::equals)) {
                steps.append(exercise.text(), step, at);
            }
        });
    }

    /// Adds to the conversation with the tutor, and records a hint if the reply counts as one.
    public void record(ExerciseId exercise, TutorExchange exchange, Instant at) {
        store.inTransaction(steps.person(), () -> {
            if (exchange.counted()) {
                record(name(exercise), Help.HINT, nextTutorHint(exercise), at);
            }
            exchanges.append(exercise.text(), exchange, at);
        });
    }

    /// The hints of an erased conversation still count, so their numbers are taken.
    private int nextTutorHint(ExerciseId exercise) {
        SortedSet<Integer> taken = of(name(exercise)).hints();
        return Math.max(FIRST_TUTOR_HINT + conversation(exercise).size(), taken.isEmpty() ? 0 : taken.last() + 1);
    }

    /// The conversation with the tutor, oldest first.
    public List<JournalEntry<TutorExchange>> conversation(ExerciseId exercise) {
        return exchanges.all(exercise.text());
    }

    /// The hints that named a mistake in the person's code, newest first. Their ids are those of the exercises.
    public List<JournalEntry<TutorExchange>> namedMistakes() {
        return exchanges.rows("order by at desc, n desc", Map.of()).stream()
                .flatMap(row -> row
                        .body()
                        .filter(TutorExchange::namesMistake)
                        .map(body -> new JournalEntry<>(row.id(), body, false, row.at(), row.at()))
                        .stream())
                .toList();
    }

    public Revealed of(Slug exercise) {
        return of(exercise, Instant.EPOCH);
    }

    /// The help that was opened at or after a time.
    public Revealed of(Slug exercise, Instant since) {
        List<Step> all =
                steps(exercise, since).filter(step -> !step.equals(REREAD)).toList();
        return new Revealed(
                items(all, Help.ASKED),
                items(all, Help.HINT),
                !items(all, Help.EDITORIAL).isEmpty());
    }

    /// The problems whose editorial was opened before they were solved.
    public Set<Slug> openedEditorials() {
        return steps.rows("order by n", Map.of()).stream()
                .filter(row -> row.body()
                        .filter(s -> s.kind() == Help.EDITORIAL && !s.equals(REREAD))
                        .isPresent())
                .filter(row -> Slug.isSlug(row.id()))
                .map(row -> new Slug(row.id()))
                .collect(Collectors.toSet());
    }

    public List<JournalEntry<Step>> steps(Slug exercise) {
        return steps.all(exercise.text());
    }

    private Stream<Step> steps(Slug exercise, Instant since) {
        return steps(exercise).stream()
                .filter(step -> !step.at().isBefore(since))
                .map(JournalEntry::body);
    }

    private static SortedSet<Integer> items(List<Step> all, Help kind) {
        return all.stream()
                .filter(step -> step.kind() == kind)
                .map(Step::item)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
