package onsite.app.exercises.systems;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import onsite.app.platform.text.Refusals;
import onsite.systems.run.LaunchOptions;
import onsite.systems.run.RunningSystem;
import onsite.systems.run.SystemGuide;

/// Starts and stops the system that users run from their browser: one at a time. It stops when Onsite stops.
public final class LiveSystemRegistry implements AutoCloseable {
    static final int INSTANCES = 3;

    /// Another Onsite may run a system, too, so this is only the first port to try.
    private static final int PORT = 8081;

    private final Path folder;
    private volatile Optional<LiveSystem> current = Optional.empty();

    /// @param folder for the data of all systems
    public LiveSystemRegistry(Path folder) {
        this.folder = folder;
    }

    Optional<LiveSystem> current() {
        return current;
    }

    /// The system with this name, if it runs.
    Optional<LiveSystem> current(String slug) {
        return current.filter(system -> system.guide().slug().equals(slug));
    }

    /// The running system, unless it was started only to check an exercise and can be replaced.
    Optional<LiveSystem> inUse() {
        return current.filter(system -> !system.isSpare());
    }

    /// Returns once all servers are ready, and puts load on them.
    ///
    /// @throws RefusalException if another system runs
    synchronized void start(SystemGuide guide) throws IOException, RunningSystem.StartFailed {
        LiveSystem system = startWithoutLoad(guide);
        if (system.isSpare()) {
            system.begin();
        }
    }

    /// Returns once all servers are ready. If this system runs already, it stays as it is.
    ///
    /// @throws RefusalException if another system runs
    synchronized LiveSystem startWithoutLoad(SystemGuide guide) throws IOException, RunningSystem.StartFailed {
        if (current(guide.slug()).isPresent()) {
            return current.orElseThrow();
        }
        Optional<LiveSystem> other = inUse();
        if (other.isPresent()) {
            throw Refusals.conflict(
                    "Another system is running",
                    "Stop the " + other.get().guide().name() + " first.");
        }
        stop();
        var launch = new LaunchOptions(PORT, INSTANCES, folder.resolve(guide.slug()), false, guide.options());
        var system = new LiveSystem(guide, RunningSystem.startOnFreePort(guide, launch));
        current = Optional.of(system);
        return system;
    }

    synchronized void stop() {
        current.ifPresent(LiveSystem::close);
        current = Optional.empty();
    }

    @Override
    public void close() {
        stop();
    }

    public Optional<String> runningSlug() {
        return current().map(system -> system.guide().slug());
    }
}
