package onsite.app.practice;

import java.util.List;
import java.util.function.Function;
import onsite.catalog.snapshot.Content;
import onsite.exercise.Exercise;
import org.jspecify.annotations.Nullable;

/// Part of the content folder. Onsite reads it when somebody first asks, which lets it start
/// sooner, and again when the content has changed. Thread-safe.
public final class LazyContent<T> {
    private final Function<Content, T> read;
    private @Nullable Part<T> latest;

    private record Part<T>(Content content, T value) {}

    private record Listed(List<Exercise> exercises) {}

    /// The exercises of a kind. Nearly every page needs those of all kinds, and reading them takes
    /// a second, so they're kept for the next start.
    public static LazyContent<List<Exercise>> listing(String kind, Function<Content, List<Exercise>> read) {
        return new LazyContent<>(content ->
                List.copyOf(content.extract(kind, Listed.class, () -> new Listed(read.apply(content)))
                        .exercises()));
    }

    public LazyContent(Function<Content, T> read) {
        this.read = read;
    }

    @SuppressWarnings("ReferenceEquality") // content that is read again is another object
    public synchronized T of(Content content) {
        Part<T> there = latest;
        if (there == null || there.content != content) {
            there = new Part<>(content, read.apply(content));
            latest = there;
        }
        return there.value;
    }
}
