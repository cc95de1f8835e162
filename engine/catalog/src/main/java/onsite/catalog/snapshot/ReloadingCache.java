package onsite.catalog.snapshot;

import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;

/// Caches a value parsed from a folder, and reloads it when anything in the folder changes.
public final class ReloadingCache<T> implements Supplier<T> {
    private final Path folder;
    private final Supplier<T> reading;
    private Optional<Read<T>> last = Optional.empty();

    private record Read<T>(FolderFingerprint state, T value) {}

    public ReloadingCache(Path folder, Supplier<T> reading) {
        this.folder = folder;
        this.reading = reading;
    }

    @Override
    public synchronized T get() {
        Optional<FolderFingerprint> state = FolderFingerprint.of(folder);
        if (last.isPresent() && state.equals(last.map(Read::state))) {
            return last.get().value();
        }
        T value = reading.get();
        last = state.map(now -> new Read<>(now, value));
        return value;
    }
}
