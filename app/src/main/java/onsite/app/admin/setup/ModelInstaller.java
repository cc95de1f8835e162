package onsite.app.admin.setup;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import onsite.localmodels.models.ModelException;
import onsite.localmodels.models.ModelStore;
import onsite.localmodels.models.PretrainedModel;

/// Installs the models in the background, so that no page waits for a download. Thread-safe.
final class ModelInstaller {
    private final ModelStore models;
    private final AtomicBoolean running = new AtomicBoolean();
    private final AtomicLong bytes = new AtomicLong();
    private volatile String failure = "";

    ModelInstaller(ModelStore models) {
        this.models = models;
    }

    /// Does nothing if an installation is already running.
    void start(ModelStore.Source source) {
        if (running.compareAndSet(false, true)) {
            bytes.set(0);
            failure = "";
            Thread.ofPlatform().daemon().name("installing-models").start(() -> install(source));
        }
    }

    /// Installs the models synchronously.
    void copy(ModelStore.Source source) throws ModelException {
        if (!running.compareAndSet(false, true)) {
            throw new ModelException("Onsite is already installing the models.");
        }
        try {
            failure = "";
            installAll(source);
        } finally {
            running.set(false);
        }
    }

    private void installAll(ModelStore.Source source) throws ModelException {
        for (PretrainedModel model : PretrainedModel.values()) {
            models.install(model, source, bytes::addAndGet);
        }
    }

    private void install(ModelStore.Source source) {
        try {
            installAll(source);
        } catch (ModelException e) {
            failure = String.valueOf(e.getMessage());
        } finally {
            running.set(false);
        }
    }

    ModelsView view(ModelDownloader hub) {
        // Read the flag first, so that a finished installation shows its complete result.
        boolean stillRunning = running.get();
        return new ModelsView(
                Stream.of(PretrainedModel.values())
                        .map(model -> ModelsView.Row.of(model, models))
                        .toList(),
                hub.name(),
                stillRunning,
                bytes.get(),
                failure.isEmpty() ? models.loadError().orElse("") : failure);
    }
}
