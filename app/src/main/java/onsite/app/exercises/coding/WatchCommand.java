package onsite.app.exercises.coding;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import onsite.app.platform.command.BackgroundTestGeneration;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.command.ProblemFinder;
import onsite.app.platform.command.RemoteCommandSender;
import onsite.app.platform.command.SourceFile;
import onsite.app.platform.context.CliAdapter;
import onsite.app.platform.submissions.LanguageLookup;
import onsite.app.platform.text.BadInputException;
import onsite.app.platform.text.ExitCode;
import onsite.exercise.Language;
import onsite.exercise.Problem;
import onsite.exercise.Submission;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Judges a solution on every save.
///
/// Polls the files instead of asking the system for changes. WSL reports none for Windows' drives, a folder reports
/// none for the target of a link, and on macOS the JDK only looks every two seconds.
@Command(name = "watch", description = "Judges a solution every time you save it.")
public final class WatchCommand implements Callable<Integer> {
    /// The time between two reads of the files.
    private static final long PAUSE_MILLIS_MIN = 50;

    private static final long PAUSE_MILLIS_MAX = 1_000;

    /// A pause lasts this many times as long as a read, so that a large folder doesn't keep a core busy.
    private static final long PAUSE_PER_READ = 20;

    private final CommandContext context;

    @Parameters(paramLabel = "FILE", description = "the solution, or its folder")
    private Path file = Path.of("");

    @Option(names = "--problem", paramLabel = "SLUG", description = "not needed for a file inside a package")
    private String slug = "";

    @Option(names = "--stage", paramLabel = "N", description = ExerciseIdArgument.STAGE_HELP)
    private @Nullable Integer stage;

    @Option(names = "--lang", paramLabel = "L", description = Language.IDS)
    private String language = "";

    @Option(names = "--submit", description = "count each save that compiles and passes the examples toward your plan")
    private boolean submits;

    /// @param read throws a `BadInputException` if the files can't be judged as they are
    private record Watched(Supplier<Submission> read, Optional<Problem> problem, Optional<CliAdapter> text) {
        CliJudgeRequest task(Submission submission, boolean submits) {
            return new CliJudgeRequest(
                    problem,
                    text,
                    submission,
                    false,
                    true,
                    submits ? CliJudgeRequest.Saving.PAST_EXAMPLES : CliJudgeRequest.Saving.NEVER);
        }
    }

    /// The result of reading the files: a submission, or an error message.
    private record Saved(Optional<Submission> submission, String trouble) {}

    public WatchCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException {
        Watched watched = watched();
        try (var judge = new InProcessJudge(context, context.programRunner())) {
            Saved last = saved(watched);
            show(judge, watched, last, false); // only what you write from now on counts
            context.err().println("Watching " + file + ". Press Ctrl+C to stop.");
            watched.problem().ifPresent(problem -> prepare(judge, problem));
            while (true) {
                last = awaitSave(watched, last);
                context.out().println();
                show(judge, watched, last, submits);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return ExitCode.DONE;
        }
    }

    /// Warms up for the next save: the file may have been empty, and a verdict doesn't prepare everything.
    private void prepare(InProcessJudge judge, Problem problem) {
        Language spoken = SourceFile.language(file, language);
        if (!new BackgroundTestGeneration(List.of(problem.slug()), spoken).beginOnServer(context)) {
            judge.prepare(problem, spoken);
        }
    }

    /// Builds the task for one save on the server, resolving the path against the client's working directory.
    CliJudgeRequest task(UnaryOperator<Path> locate) {
        file = locate.apply(file);
        Watched watched = watched();
        return watched.task(watched.read().get(), submits);
    }

    /// The arguments to send to the server on each save.
    private List<String> words(boolean counts) {
        var words = new ArrayList<>(List.of("watch", file.toAbsolutePath().toString()));
        if (counts) {
            words.add("--submit");
        }
        if (!slug.isEmpty()) {
            words.add("--problem=" + slug);
        }
        if (stage != null) {
            words.add("--stage=" + stage);
        }
        if (!language.isEmpty()) {
            words.add("--lang=" + language);
        }
        return words;
    }

    private Watched watched() {
        Optional<ExerciseIdArgument> other = ExerciseIdArgument.find(context, slug, file, stage);
        if (other.isPresent() && other.get().layout() != CliAdapter.Layout.FILE && Files.exists(file)) {
            var files = new SubmittedFiles(List.of(file), language);
            return new Watched(
                    () -> files.to(other.get()), Optional.empty(), other.get().text());
        }
        file = SubmittedFiles.onlySource(file, language);
        SourceFile source = SourceFile.read(file);
        Language spoken =
                other.map(it -> source.language(it.id(), language)).orElseGet(() -> source.language(language));
        if (other.isPresent()) {
            LanguageLookup.requireOffered(other.get().id(), spoken, BadInputException::new);
            return new Watched(
                    () -> SourceFile.read(file).submission(other.get().id(), spoken),
                    Optional.empty(),
                    other.get().text());
        }
        var finder = new ProblemFinder(context);
        Problem found = slug.isEmpty() ? finder.around(source) : finder.bySlug(slug);
        Problem problem = submits ? finder.inCatalog(found) : found;
        return new Watched(
                () -> SourceFile.read(file).submission(problem.id(), spoken), Optional.of(problem), Optional.empty());
    }

    /// Blocks until the files differ from `last`, and two reads in a row agree: an editor may save in several
    /// steps.
    private Saved awaitSave(Watched watched, Saved last) throws InterruptedException {
        Saved previous = last;
        while (true) {
            long began = System.nanoTime();
            Saved now = Files.exists(file) ? saved(watched) : last;
            long readMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began);
            boolean changed = !now.equals(last);
            if (changed && now.equals(previous)) {
                return now;
            }
            previous = now;
            Thread.sleep(
                    changed
                            ? PAUSE_MILLIS_MIN
                            : Math.clamp(PAUSE_PER_READ * readMillis, PAUSE_MILLIS_MIN, PAUSE_MILLIS_MAX));
        }
    }

    private static Saved saved(Watched watched) {
        try {
            return new Saved(Optional.of(watched.read().get()), "");
        } catch (BadInputException e) {
            return new Saved(Optional.empty(), String.valueOf(e.getMessage()));
        }
    }

    /// Judges the saved files, or prints why they can't be judged (an empty file, for example).
    private void show(InProcessJudge judge, Watched watched, Saved saved, boolean counts) throws InterruptedException {
        var out = context.out();
        if (saved.submission().isPresent()) {
            RemoteCommandSender.Reply reply = context.server().run(words(counts));
            if (reply.exit().isEmpty()) {
                judge.run(
                        watched.task(saved.submission().get(), counts),
                        context.terminal().skipping(reply.lines()));
            }
        } else {
            out.println(saved.trouble());
        }
        out.flush();
    }
}
