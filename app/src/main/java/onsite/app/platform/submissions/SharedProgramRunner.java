package onsite.app.platform.submissions;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import onsite.app.platform.store.StoreException;
import onsite.app.platform.text.BadInputException;
import onsite.app.platform.text.RefusalException;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.SandboxStatus;
import onsite.exercise.Language;
import onsite.judge.ExplanationBudget;
import onsite.judge.Judge;
import onsite.runner.Checkup;
import onsite.runner.JudgeEnvironment;
import onsite.runner.ProgramRunner;
import onsite.runner.language.Toolchain;
import onsite.runner.sandbox.HostFailure;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Lazily starts and holds the program runner that all users share, and the judge for coding problems.
///
/// They start on a background thread, so that no page waits for toolchain detection and worker warm-up. A caller that
/// needs them blocks, and retries if the last start failed. Without a sandbox, they're unavailable until the user has
/// given an [UnsandboxedRunConsent]. Thread-safe.
public final class SharedProgramRunner implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(SharedProgramRunner.class);

    private volatile CompletableFuture<Opened> opening = new CompletableFuture<>();
    private final CompletableFuture<Opened> ready = new CompletableFuture<>();
    private final CompletableFuture<Boolean> closing = new CompletableFuture<>();
    private final AtomicBoolean begun = new AtomicBoolean();
    private final Supplier<ProgramRunner> opener;
    private final UnsandboxedRunConsent waiver;
    private final Consumer<List<String>> question;

    private record Opened(ProgramRunner programRunner, Judge judge) {}

    /// For the server, whose pages ask for the waiver.
    public SharedProgramRunner(Supplier<ProgramRunner> opener, UnsandboxedRunConsent waiver) {
        this(opener, waiver, _ -> {
            throw refusal();
        });
    }

    /// @param question prompts the user with the reasons why there's no sandbox; throws unless they agree
    public SharedProgramRunner(
            Supplier<ProgramRunner> opener, UnsandboxedRunConsent waiver, Consumer<List<String>> question) {
        this.opener = opener;
        this.waiver = waiver;
        this.question = question;
    }

    /// The error for a request that would run code while [#mayRun] is false.
    public static RefusalException refusal() {
        return Refusals.forbidden(
                "No sandbox",
                "Onsite ran nothing, because there's no sandbox here. Allow it at the top of any"
                        + " page, or start Onsite with "
                        + UnsandboxedRunConsent.VARIABLE
                        + "=yes. A group's server always needs a sandbox.");
    }

    /// Starts the program runner in the background, unless it has already been started.
    public void open() {
        if (begun.compareAndSet(false, true)) {
            Thread.ofPlatform().daemon().name("opening-runner").start(this::complete);
        }
    }

    /// Starts after a delay, unless a caller needs it earlier, it's closed by then, or [ProgramRunner#isLazy].
    public void openAfter(Duration pause) {
        var _ = closing.completeOnTimeout(false, pause.toMillis(), TimeUnit.MILLISECONDS)
                .thenAccept(closed -> {
                    if (!closed && !ProgramRunner.isLazy()) {
                        open();
                    }
                });
    }

    /// Runs a quick task once the program runner has started, but doesn't start it.
    public void whenOpen(Runnable task) {
        var _ = ready.thenRun(task);
    }

    private void complete() {
        try {
            ProgramRunner programRunner = opener.get();
            var opened = new Opened(programRunner, judge(programRunner));
            ready.complete(opened);
            opening.complete(opened);
        } catch (StoreException e) {
            opening.completeExceptionally(e); // whoever needs the runner gets its sentence
        } catch (BadInputException e) {
            log.error("nothing can be judged: {}", e.getMessage());
            opening.completeExceptionally(e);
        } catch (IOException | RuntimeException | Error e) {
            Optional<HostFailure> trouble = HostFailure.behind(e);
            if (trouble.isEmpty()) {
                log.error("the runner can't be opened; nothing can be judged", e);
            }
            opening.completeExceptionally(
                    trouble.isPresent() ? new BadInputException(trouble.get().sentence(), e) : e);
        }
    }

    private static Judge judge(ProgramRunner programRunner) throws IOException {
        try {
            String shared = System.getProperty("onsite.generated");
            Long seconds = Long.getLong("onsite.shrinkingSeconds");
            ExplanationBudget usual = ExplanationBudget.DEFAULT;
            return new Judge(
                    programRunner,
                    shared == null ? programRunner.cache() : Path.of(shared),
                    seconds == null ? usual : usual.withShrinking(Duration.ofSeconds(seconds)));
        } catch (IOException | RuntimeException | Error e) {
            programRunner.close();
            throw e;
        }
    }

    private synchronized void forgetFailure() {
        if (opening.isCompletedExceptionally()) {
            opening = new CompletableFuture<>();
            begun.set(false);
        }
    }

    private Opened opened() {
        if (isOpen()) {
            return ready.join();
        }
        forgetFailure();
        open();
        try {
            return opening.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    public ProgramRunner runner() {
        return allowed().programRunner();
    }

    public Judge judge() {
        return allowed().judge();
    }

    private Opened allowed() {
        Opened opened = opened();
        if (!mayRun()) {
            question.accept(environment().warnings());
        }
        return opened;
    }

    /// False if there's no sandbox and no waiver. Blocks until the sandbox has been probed.
    public boolean mayRun() {
        open();
        // A program runner that failed to start runs nothing anyway, and reports why to its callers.
        return (!isOpen() && opening.handle((_, failure) -> failure != null).join()) || isolates() || waiver.isGiven();
    }

    public UnsandboxedRunConsent waiver() {
        return waiver;
    }

    public JudgeEnvironment environment() {
        return opened().programRunner().environment();
    }

    /// Starts every self-test. That runs only Onsite's own programs, so it needs no waiver.
    public Checkup checkup() {
        return new Checkup(opened().programRunner());
    }

    public Toolchain toolchain(Language language) {
        return opened().programRunner().toolchain(language);
    }

    /// See [ProgramRunner#fallbackNote]. Nonblocking: nothing has run before the program runner has started.
    public String fallbackNote(Language language) {
        return isOpen() ? opened().programRunner().fallbackNote(language) : "";
    }

    private boolean isOpen() {
        return ready.isDone();
    }

    /// Whether a language's toolchain is installed. Nonblocking: true for every language until the program runner
    /// has started.
    public boolean canRun(Language language) {
        return !isOpen() || toolchain(language).isPresent();
    }

    /// The sandbox status for pages. Nonblocking: until the program runner has started, it assumes that the
    /// sandbox works. No code runs on that assumption.
    public SandboxStatus protection() {
        if (!isOpen() || isolates()) {
            return SandboxStatus.SANDBOX;
        }
        return waiver.isGiven() ? SandboxStatus.WAIVED : SandboxStatus.ASKING;
    }

    /// Whether there's a sandbox. Avoids [#environment], which would first detect every language.
    public boolean isolates() {
        return opened().programRunner().isolates();
    }

    /// A program runner that's still starting is closed once it's ready, or exits with the JVM.
    @Override
    public void close() {
        closing.complete(true);
        var _ = ready.thenAccept(opened -> {
            opened.judge().close();
            opened.programRunner().close();
        });
    }
}
