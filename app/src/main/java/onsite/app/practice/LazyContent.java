package onsite.app.practice;

import java.util.List;
import java.util.function.Function;
import onsite.catalog.snapshot.LoadedContent;
import onsite.exercise.Exercise;
import org.jspecify.annotations.Nullable;

/// A lazily loaded part of the content, which speeds up startup. Reloads when the content changes. Thread-safe.
public final class LazyContent<T> {
    private final Function<LoadedContent, T> read;
    private @Nullable Part<T> latest;

    private record Part<T>(LoadedContent content, T value) {}

    private record Listed(List<Exercise> exercises) {}

    /// One type's exercise list. Nearly every page needs those of all types, and reading them takes a second, so
    /// they're cached across restarts.
    public static LazyContent<List<Exercise>> listing(String kind, Function<LoadedContent, List<Exercise>> read) {
        return new LazyContent<>(content ->
                List.copyOf(content.extract(kind, Listed.class, () -> new Listed(read.apply(content)))
                        .exercises()));
    }

    public LazyContent(Function<LoadedContent, T> read) {
        this.read = read;
    }

    @SuppressWarnings("ReferenceEquality") // content that is read again is another object
    public synchronized T of(LoadedContent content) {
        Part<T> there = latest;
        if (there == null || there.content != content) {
            there = new Part<>(content, read.apply(content));
            latest = there;
        }
        return there.value;
    }
}
