package onsite.app.platform.registry;

import java.util.List;
import java.util.function.Function;
import onsite.app.platform.store.SingleEntryCache;
import onsite.catalog.snapshot.LoadedContent;
import onsite.exercise.ExerciseInfo;

/// A lazily loaded part of the content, which speeds up startup. Reloads when the content changes. Thread-safe.
public final class LazyContent<T> {
    private final Function<LoadedContent, T> read;
    private final SingleEntryCache<T> latest = new SingleEntryCache<>();

    private record Listed(List<ExerciseInfo> exercises) {}

    /// One type's exercise list. Nearly every page needs those of all types, and reading them takes a second, so
    /// they're cached across restarts.
    public static LazyContent<List<ExerciseInfo>> listing(
            String kind, Function<LoadedContent, List<ExerciseInfo>> read) {
        return new LazyContent<>(content ->
                List.copyOf(content.extract(kind, Listed.class, () -> new Listed(read.apply(content)))
                        .exercises()));
    }

    public LazyContent(Function<LoadedContent, T> read) {
        this.read = read;
    }

    public T of(LoadedContent content) {
        return latest.of(content, read);
    }
}
