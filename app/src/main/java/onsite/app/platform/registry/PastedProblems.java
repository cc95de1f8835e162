package onsite.app.platform.registry;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.JournalEntries;
import onsite.app.platform.store.JournalEntry;
import onsite.exercise.ExerciseId;
import onsite.exercise.Problem;
import onsite.exercise.Slug;

/// One person's pasted coding problems. One whose files are invalid isn't a problem. Thread-safe.
public record PastedProblems(Journal journal) {
    /// The route through which an app's model makes one.
    public static final String FOR_APPS = "/api/v1/pasted-problems";

    public JournalEntries<PastedProblem> entries() {
        return journal.entries(PastedProblem.KIND);
    }

    /// Whether an entry has this kind of id, which an edited export can ignore.
    public static boolean isId(String text) {
        return Slug.isSlug(text) && text.startsWith(ExerciseId.PASTED_PREFIX);
    }

    /// Those that are ready and weren't deleted, oldest first. The list stays the same object until one changes.
    public List<Problem> all() {
        return entries()
                .cached(
                        "problems",
                        () -> entries().current().stream()
                                .flatMap(entry -> read(entry).stream())
                                .toList());
    }

    public Optional<Problem> find(ExerciseId id) {
        return id.isPasted()
                ? all().stream().filter(problem -> problem.id().equals(id)).findFirst()
                : Optional.empty();
    }

    /// The version that was ready at a time, even if it was edited or deleted since. Empty if it was erased.
    public Optional<Problem> at(ExerciseId id, Instant time) {
        if (!id.isPasted() || !id.is(ExerciseId.PROBLEM)) {
            return Optional.empty();
        }
        List<JournalEntry<PastedProblem>> versions = entries()
                .cached(
                        List.of("versions", id),
                        () -> entries().all(id.slug().text()).stream()
                                .filter(entry -> entry.body().ready().isPresent())
                                .toList());
        return versions.reversed().stream()
                .filter(version -> !version.at().isAfter(time))
                .findFirst()
                .or(() -> versions.stream().findFirst())
                .flatMap(version -> entries().cached(List.of(id, version.at()), () -> read(version)));
    }

    private static Optional<Problem> read(JournalEntry<PastedProblem> entry) {
        return isId(entry.id())
                ? entry.body()
                        .ready()
                        .flatMap(files -> files.read(new Slug(entry.id())).problem())
                : Optional.empty();
    }

    /// Whether no new version is in the works.
    public boolean isFinished(Slug slug) {
        return entries()
                .find(slug.text())
                .filter(entry -> entry.body().work().isEmpty())
                .isPresent();
    }

    /// The address of the page that makes, changes and deletes one.
    public static String address(Slug slug) {
        return "/pasted-problems/" + slug;
    }
}
