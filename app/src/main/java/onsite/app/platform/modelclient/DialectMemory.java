package onsite.app.platform.modelclient;

import java.util.function.Consumer;

/// Remembers a server's [Dialect], so that no request is refused twice for the same reason. Thread-safe.
final class DialectMemory {

    private final Consumer<Dialect> save;
    private volatile Dialect dialect;

    DialectMemory(Dialect known, Consumer<Dialect> save) {
        this.dialect = known;
        this.save = save;
    }

    static DialectMemory unsaved() {
        return new DialectMemory(Dialect.FIRST, _ -> {});
    }

    Dialect get() {
        return dialect;
    }

    void learn(Dialect worked) {
        if (!worked.equals(dialect)) {
            dialect = worked;
            save.accept(worked);
        }
    }
}
