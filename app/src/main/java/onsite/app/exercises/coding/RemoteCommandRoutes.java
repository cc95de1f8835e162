package onsite.app.exercises.coding;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntBiFunction;
import java.util.function.UnaryOperator;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.command.ReadingCommands;
import onsite.app.platform.command.RemoteCommandOutput;
import onsite.app.platform.command.RemoteCommandRequest;
import onsite.app.platform.command.RunningServerInfo;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.store.DataFolder;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.submissions.LanguageLookup;
import onsite.app.platform.submissions.SubmissionEvent;
import onsite.app.platform.submissions.SubmissionService;
import onsite.app.platform.text.BadInputException;
import onsite.app.platform.text.ExitCode;
import onsite.app.platform.text.RefusalException;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.text.Terminal;
import onsite.app.platform.web.RequestBody;
import onsite.app.platform.web.RouteAccess;
import onsite.app.platform.web.Routes;
import onsite.exercise.Judgement;
import onsite.exercise.JudgingListener;
import onsite.exercise.Language;
import onsite.exercise.Problem;
import onsite.exercise.Verdict;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;

/// Runs commands on behalf of a [onsite.app.platform.command.RemoteCommandSender]: reads its files, judges them, and
/// formats the output. It also runs the [ReadingCommands].
///
/// It never reports an error. It declines the command instead, and the client runs it itself.
///
/// @param commands runs a command line, and returns its exit code
public record RemoteCommandRoutes(
        AppContext app,
        CommandContext surroundings,
        DataFolder home,
        ToIntBiFunction<CommandContext, List<String>> commands)
        implements Routes {
    private static final Logger log = LoggerFactory.getLogger(RemoteCommandRoutes.class);
    private static final int HEARTBEAT_SECONDS = 15;

    @Override
    public void addTo(RoutesConfig routes) {
        routes.post(RemoteCommandRequest.PATH, this::serve, RouteAccess.OWN_COMPUTER);
    }

    private void serve(Context context) throws IOException, InterruptedException {
        RemoteCommandRequest request = request(context);
        // A command can name any file, so the token isn't enough.
        RunningServerInfo self = RunningServerInfo.own(home, request.key()).orElseThrow(RemoteCommandRoutes::refusal);
        context.contentType("application/octet-stream");
        var output = new RemoteCommandOutput(context.res().getOutputStream());
        try {
            output.exit(run(request, self, output));
        } catch (BadInputException | RefusalException | CommandLine.ParameterException | InvalidPathException e) {
            log.debug("the command line has to run {} itself", request.words(), e);
        }
    }

    private static RemoteCommandRequest request(Context context) {
        try {
            return RemoteCommandRequest.read(RequestBody.bytes(context, RequestBody.BYTES_MAX));
        } catch (IOException _) {
            throw refusal();
        }
    }

    private static RefusalException refusal() {
        return Refusals.forbidden(
                "Not the command line", "Only Onsite's own command line can use this route. Use /api/v1/judgements.");
    }

    /// @return the exit code
    private int run(RemoteCommandRequest request, RunningServerInfo self, RemoteCommandOutput output)
            throws InterruptedException {
        var client = new CommandContext(
                new Terminal(output.out(), output.err(), request.paint(), request.lively()),
                surroundings.environment(),
                surroundings.userHome(),
                request.content(),
                surroundings.snapshot(),
                surroundings.clock(),
                surroundings.features(),
                Optional.of(app.store()));
        if (ReadingCommands.include(request.words())) {
            if (!request.content().equals(app.content().root()) || !self.hasRead(request.content())) {
                throw new BadInputException("The server has read other content.");
            }
            return commands.applyAsInt(client, request.words());
        }
        if (request.words().getFirst().equals("prepare")) {
            parsed(new GenerateTestsCommand(client), request.words()).begin(app.submissions());
            return ExitCode.DONE;
        }
        CliJudgeRequest task = task(client, request);
        if (!hasSameExercise(task, client.content(), self)) {
            throw new BadInputException("The server has read another version of this exercise.");
        }
        Language language = task.submission().language();
        LanguageLookup.require(app.toolchains().apply(language), language, BadInputException::new);
        return task.run(
                (_, _, progress) -> judge(task, progress, output),
                graded -> client.report(graded, app.content()),
                client.terminal(),
                () -> client.home().directory(),
                Optional.of(task)
                        .filter(it -> it.saving() != CliJudgeRequest.Saving.NEVER)
                        .map(it -> new CliSubmissionSaver(app.store(), it, app.clock())));
    }

    private static CliJudgeRequest task(CommandContext client, RemoteCommandRequest request) {
        List<String> words = request.words();
        UnaryOperator<Path> locate = path -> locate(request.directory(), path);
        return switch (words.getFirst()) {
            case "judge" ->
                JudgeCommand.ofPlain(client, words.toArray(String[]::new))
                        .orElseGet(() -> parsed(new JudgeCommand(client), words))
                        .task(locate)
                        .orElseThrow(() -> new BadInputException("The server doesn't judge Kattis packages."));
            case "submit" ->
                parsed(new JudgeCommand.Submit(client), words).task(locate).orElseThrow();
            case "watch" -> parsed(new WatchCommand(client), words).task(locate);
            default -> throw new BadInputException("The server doesn't run this command.");
        };
    }

    private static <T> T parsed(T command, List<String> words) {
        if (words.stream().anyMatch(word -> word.startsWith("@"))) {
            throw new BadInputException("The server doesn't read files of arguments.");
        }
        new CommandLine(command).parseArgs(words.stream().skip(1).toArray(String[]::new));
        return command;
    }

    /// Declines pipes, and paths such as `/dev/stdin` that mean something else in this process.
    private static Path locate(Path directory, Path given) {
        Path path = directory.resolve(given);
        Path plain = path.normalize();
        boolean perProcess = plain.startsWith("/proc") || (plain.startsWith("/dev") && !plain.startsWith("/dev/shm"));
        if (perProcess || !(Files.isRegularFile(path) || Files.isDirectory(path))) {
            throw new BadInputException("The server can't read " + given + ".");
        }
        return path;
    }

    /// Whether the server has loaded the same version of the exercise as the client. The task's problem is freshly
    /// read from disk; other exercises have no version, so the content folder is compared.
    private boolean hasSameExercise(CliJudgeRequest task, Path content, RunningServerInfo self) {
        if (task.problem().isEmpty()) {
            return content.equals(app.content().root()) && self.hasRead(content);
        }
        Optional<Problem> known =
                app.user(PersonId.LOCAL).problems().find(task.submission().exercise());
        return known.map(Problem::version).equals(task.problem().map(Problem::version));
    }

    /// The judging thread only writes to a queue, so a slow client can't block it.
    private Judgement judge(CliJudgeRequest task, JudgingListener progress, RemoteCommandOutput output)
            throws InterruptedException {
        SubmissionService submissions = app.submissions();
        SubmissionId id = submissions.nextId();
        BlockingQueue<SubmissionEvent> events = new LinkedBlockingQueue<>();
        try (var _ = task.explain()
                ? submissions.judge(PersonId.LOCAL, id, task.submission(), events::add)
                : submissions.judgeWithoutExplaining(PersonId.LOCAL, id, task.submission(), events::add)) {
            Optional<Judgement> judgement = Optional.empty();
            while (judgement.isEmpty()) {
                SubmissionEvent event = events.poll(HEARTBEAT_SECONDS, TimeUnit.SECONDS);
                if (event == null) {
                    output.heartbeat();
                } else {
                    judgement = tell(progress, event);
                }
            }
            return judgement.get();
        }
    }

    /// @return the complete judgement, after the last event
    private static Optional<Judgement> tell(JudgingListener progress, SubmissionEvent event) {
        switch (event) {
            case SubmissionEvent.Queued queued -> progress.queued(queued.ahead());
            case SubmissionEvent.Compiling() -> progress.compiling();
            case SubmissionEvent.Running(int done, int total) -> {
                if (done == 0) {
                    progress.running(total);
                } else {
                    progress.tested(done, total);
                }
            }
            case SubmissionEvent.Remeasuring() -> progress.remeasuring();
            case SubmissionEvent.Accepted(int testsPassed) -> progress.accepted(testsPassed);
            case SubmissionEvent.Explaining(var verdict) -> progress.explaining(verdict);
            case SubmissionEvent.Judged(var judgement) -> {
                if (judgement.verdict() == Verdict.JUDGE_ERROR) {
                    throw new BadInputException("The server's judge failed.");
                }
                return Optional.of(judgement);
            }
            case SubmissionEvent.Postponed() -> throw new BadInputException("The server is shutting down.");
        }
        return Optional.empty();
    }
}
