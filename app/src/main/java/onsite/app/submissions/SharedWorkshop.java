package onsite.app.submissions;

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
import onsite.app.store.StoreException;
import onsite.app.terminal.BadInput;
import onsite.app.web.Protection;
import onsite.app.web.Refusal;
import onsite.exercise.Language;
import onsite.judge.Judge;
import onsite.workshop.Environment;
import onsite.workshop.Workshop;
import onsite.workshop.language.Toolchain;
import onsite.workshop.sandbox.MachineTrouble;
import onsite.workshop.sandbox.Programs;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The workshop that runs everybody's programs, and the judge for coding problems in it.
///
/// They open on a thread of their own, so that no page waits until toolchains are found and workers
/// are trained. Whoever needs them waits, and starts a new attempt if the last one failed. Without
/// a sandbox, nobody gets them until the user has given a [Waiver]. Thread-safe.
public final class SharedWorkshop implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(SharedWorkshop.class);

    private volatile CompletableFuture<Opened> opening = new CompletableFuture<>();
    private final CompletableFuture<Opened> ready = new CompletableFuture<>();
    private final CompletableFuture<Boolean> closing = new CompletableFuture<>();
    private final AtomicBoolean begun = new AtomicBoolean();
    private final Supplier<Workshop> opener;
    private final Waiver waiver;
    private final Consumer<List<String>> question;

    private record Opened(Workshop workshop, Judge judge) {}

    /// For the server, whose pages ask for the waiver.
    public SharedWorkshop(Supplier<Workshop> opener, Waiver waiver) {
        this(opener, waiver, _ -> {
            throw refusal();
        });
    }

    /// @param question gets the reasons why there is no sandbox; throws unless the user agrees
    public SharedWorkshop(Supplier<Workshop> opener, Waiver waiver, Consumer<List<String>> question) {
        this.opener = opener;
        this.waiver = waiver;
        this.question = question;
    }

    /// The answer to a request that would run code, if [#mayRun] says no.
    public static Refusal refusal() {
        return new Refusal(
                403,
                "No sandbox",
                "Onsite ran nothing, because there's no sandbox here. Allow it at the top of any"
                        + " page, or start Onsite with "
                        + Waiver.VARIABLE
                        + "=yes. A group's server always needs a sandbox.");
    }

    /// Begins, if nothing has begun yet.
    public void open() {
        if (begun.compareAndSet(false, true)) {
            Thread.ofPlatform().daemon().name("opening-workshop").start(this::complete);
        }
    }

    /// Begins after a pause, unless somebody needs it earlier or it's closed by then.
    public void openAfter(Duration pause) {
        var _ = closing.completeOnTimeout(false, pause.toMillis(), TimeUnit.MILLISECONDS)
                .thenAccept(closed -> {
                    if (!closed) {
                        open();
                    }
                });
    }

    /// Runs a quick task once the workshop is open, but doesn't open it.
    public void whenOpen(Runnable task) {
        var _ = ready.thenRun(task);
    }

    private void complete() {
        try {
            Workshop workshop = opener.get();
            var opened = new Opened(workshop, judge(workshop));
            ready.complete(opened);
            opening.complete(opened);
        } catch (StoreException e) {
            opening.completeExceptionally(e); // whoever needs the workshop gets its sentence
        } catch (BadInput e) {
            log.error("nothing can be judged: {}", e.getMessage());
            opening.completeExceptionally(e);
        } catch (IOException | RuntimeException | Error e) {
            Optional<MachineTrouble> trouble = MachineTrouble.behind(e);
            if (trouble.isEmpty()) {
                log.error("the workshop can't be opened; nothing can be judged", e);
            }
            opening.completeExceptionally(
                    trouble.isPresent() ? new BadInput(trouble.get().sentence(), e) : e);
        }
    }

    private static Judge judge(Workshop workshop) throws IOException {
        try {
            String shared = System.getProperty("onsite.generated");
            return new Judge(workshop, shared == null ? workshop.cache() : Path.of(shared));
        } catch (IOException | RuntimeException | Error e) {
            workshop.close();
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

    public Workshop workshop() {
        return allowed().workshop();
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

    /// False while the user has to be asked first. Waits until the sandbox has been tried.
    public boolean mayRun() {
        open();
        // A workshop that can't be opened runs nothing anyway, and says why to whoever needs it.
        return (!isOpen() && opening.handle((_, failure) -> failure != null).join()) || isolates() || waiver.isGiven();
    }

    public Waiver waiver() {
        return waiver;
    }

    public Environment environment() {
        return opened().workshop().environment();
    }

    public Toolchain toolchain(Language language) {
        return opened().workshop().toolchain(language);
    }

    private boolean isOpen() {
        return ready.isDone();
    }

    /// Whether a language's toolchain is there, as far as is known: until the workshop is open,
    /// each is. A page need not wait for what matters only to the first run.
    public boolean canRun(Language language) {
        return !isOpen() || toolchain(language).isPresent();
    }

    /// What pages say. They don't wait for the workshop: until it's open, they assume that an
    /// installed bubblewrap works. No code runs on that assumption.
    public Protection protection() {
        if (isOpen() ? isolates() : Programs.find("bwrap").isPresent()) {
            return Protection.SANDBOX;
        }
        return waiver.isGiven() ? Protection.WAIVED : Protection.ASKING;
    }

    /// The environment would say so, too, but only after looking for every language.
    private boolean isolates() {
        return opened().workshop().sandbox().startsWith("bubblewrap");
    }

    /// A workshop that is not open yet is closed when it is, or ends with the program.
    @Override
    public void close() {
        closing.complete(true);
        var _ = ready.thenAccept(opened -> {
            opened.judge().close();
            opened.workshop().close();
        });
    }
}
