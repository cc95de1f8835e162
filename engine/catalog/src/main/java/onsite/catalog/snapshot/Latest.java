package onsite.catalog.snapshot;

import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;

/// Caches a value parsed from a folder, and reloads it when anything in the folder changes.
public final class Latest<T> implements Supplier<T> {
    private final Path folder;
    private final Supplier<T> reading;
    private Optional<Read<T>> last = Optional.empty();

    private record Read<T>(FolderState state, T value) {}

    public Latest(Path folder, Supplier<T> reading) {
        this.folder = folder;
        this.reading = reading;
    }

    @Override
    public synchronized T get() {
        Optional<FolderState> state = FolderState.of(folder);
        if (last.isPresent() && state.equals(last.map(Read::state))) {
            return last.get().value();
        }
        T value = reading.get();
        last = state.map(now -> new Read<>(now, value));
        return value;
    }
}
