package onsite.runner.language;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A lazily computed value. Thread-safe.
public final class Lazy<T> {
    private final Source<T> source;
    private volatile @Nullable T value;

    public interface Source<T> {
        T find() throws IOException;
    }

    public Lazy(Source<T> source) {
        this.source = source;
    }

    /// The value, if it has been computed.
    public Optional<T> found() {
        return Optional.ofNullable(value);
    }

    public T get() throws IOException {
        T known = value;
        if (known == null) {
            synchronized (this) {
                known = value;
                if (known == null) {
                    known = source.find();
                    value = known;
                }
            }
        }
        return known;
    }

    /// For callers that can't throw an [IOException].
    public T getUnchecked() {
        try {
            return get();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
