package onsite.app.group.workers;

import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.store.Store;
import onsite.app.platform.submissions.Graders;
import onsite.app.platform.submissions.SharedProgramRunner;
import onsite.app.platform.text.BadInputException;
import onsite.catalog.snapshot.LoadedContent;
import onsite.exercise.Language;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `onsite worker`.
@Command(name = "worker", description = "Judges a group's submissions until you press Ctrl+C.")
public final class WorkerCommand implements Callable<Integer> {
    private static final String DATABASE = "ONSITE_DATABASE";

    private final CommandContext context;

    @Option(
            names = "--database",
            paramLabel = "URL",
            description =
                    "the group's PostgreSQL: postgresql://USER@HOST/NAME; with a password, set ONSITE_DATABASE instead")
    private @Nullable String database;

    @Option(
            names = "--cores",
            paramLabel = "N",
            description = "how many programs to time at once; default: one for each core")
    private int cores = Runtime.getRuntime().availableProcessors();

    public WorkerCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        String url = database != null ? database : context.environment().getOrDefault(DATABASE, "");
        if (url.isBlank()) {
            throw new BadInputException(
                    "A worker needs the group's database: add --database postgresql://USER@HOST/NAME.");
        }
        int there = Runtime.getRuntime().availableProcessors();
        if (cores < 1 || cores > there) {
            throw new BadInputException("--cores takes 1 to %d on this machine, not %d.".formatted(there, cores));
        }
        var stopping = new CountDownLatch(1);
        var stopped = new CountDownLatch(1);
        try (Store store = Store.join(url);
                SharedProgramRunner shared = context.runnerForWorker(cores)) {
            shared.open();
            LoadedContent content = context.loadContent();
            BuildFingerprint edition = BuildFingerprint.of(context.content());
            try (JudgeWorker worker = JudgeWorker.of(
                            store,
                            Graders.of(id -> context.grader(id, content, shared), store, shared),
                            shared,
                            edition,
                            cores,
                            context.clock())
                    .start()) {
                Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(stopping, stopped), "shutdown"));
                context.out().println(greeting(worker, edition));
                stopping.await();
            }
        } finally {
            stopped.countDown();
        }
        return 0;
    }

    private String greeting(JudgeWorker worker, BuildFingerprint edition) {
        String languages = worker.languages().stream().map(Language::label).collect(Collectors.joining(", "));
        return "Judging %s on %d %s as %s, edition %s (press Ctrl+C to stop)"
                .formatted(
                        languages.isEmpty() ? "nothing" : languages,
                        cores,
                        cores == 1 ? "core" : "cores",
                        worker.name(),
                        edition.text());
    }

    private static void stop(CountDownLatch stopping, CountDownLatch stopped) {
        stopping.countDown();
        try {
            stopped.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
