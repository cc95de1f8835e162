package onsite.workshop;

import java.nio.file.Path;
import java.util.Optional;
import onsite.exercise.Judgement;
import onsite.exercise.Progress;
import onsite.workshop.language.StandardLanguages;
import onsite.workshop.run.StandardRunner;
import onsite.workshop.sandbox.Sandbox;

/// A place in the workshop, where programs are compiled and run. Close it to let others work. For
/// use by a single thread.
public final class Workplace implements AutoCloseable {
    private final Tools tools;
    private final Progress progress;
    private Optional<Workers> held;
    private boolean explaining;

    /// What everybody at the workshop uses.
    ///
    /// @param cache a folder of the workshop's own
    /// @param toolchains see [#toolchains()]
    /// @param patient workers for programs whose time isn't measured
    /// @param explaining workers for what explains verdicts
    record Tools(
            StandardLanguages languages,
            StandardRunner runner,
            Sandbox sandbox,
            Path cache,
            Path toolchains,
            Workers patient,
            Workers explaining) {}

    /// @param held gave a worker, and gets it back
    Workplace(Tools tools, Progress progress, Optional<Workers> held) {
        this.tools = tools;
        this.progress = progress;
        this.held = held;
    }

    public StandardLanguages languages() {
        return tools.languages();
    }

    public StandardRunner runner() {
        return tools.runner();
    }

    public Sandbox sandbox() {
        return tools.sandbox();
    }

    /// A folder of the workshop's own.
    public Path cache() {
        return tools.cache();
    }

    /// A folder for tools that take long to build. Other workshops may use it at the same time.
    public Path toolchains() {
        return tools.toolchains();
    }

    /// Lets the next program run, because the verdict on this one takes seconds and doesn't depend
    /// on time. Waits if many such programs are running.
    public void stepAside() throws InterruptedException {
        close();
        tools.patient().take(progress.owner(), progress::queued);
        held = Optional.of(tools.patient());
    }

    /// Announces a verdict, and lets the next program run. What runs here from now on only explains
    /// the verdict. So this waits until fewer explanations are running than there are workers.
    public void explain(Judgement verdict) throws InterruptedException {
        if (!explaining) {
            close();
        }
        progress.explaining(verdict);
        if (!explaining) {
            tools.explaining().take(progress.owner(), ahead -> {});
            held = Optional.of(tools.explaining());
            explaining = true;
        }
    }

    @Override
    public void close() {
        held.ifPresent(Workers::leave);
        held = Optional.empty();
    }
}
