package onsite.app.exercises.labs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.command.SourceFile;
import onsite.app.platform.registry.ExerciseStage;
import onsite.app.platform.report.GradedSubmission;
import onsite.app.platform.report.Report;
import onsite.app.platform.report.TerminalReport;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.StoredSubmission;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.submissions.LanguageLookup;
import onsite.app.platform.submissions.PauseRetryingGrader;
import onsite.app.platform.submissions.SharedProgramRunner;
import onsite.app.platform.text.BadInputException;
import onsite.app.platform.text.ExitCode;
import onsite.app.platform.text.Json;
import onsite.app.platform.text.JudgementJson;
import onsite.app.platform.text.ProgressLine;
import onsite.catalog.text.ErrorText;
import onsite.exercise.Judgement;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import onsite.labs.Lab;
import onsite.labs.LabCatalog;
import onsite.labs.LabGrader;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "replay",
        description = {
            "Runs the story of an attempt again, with its own code or with your fix.",
            "Exit code: 0 the story ends well, 1 it doesn't, 2 bad input, 3 undecided."
        })
public final class LabReplayCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(
            index = "0",
            paramLabel = "ID",
            description = "of a story, as the page or the terminal shows it; or a file with what judge --json printed")
    private String id = "";

    @Parameters(index = "1", arity = "0..1", paramLabel = "FILE", description = "your fix")
    private @Nullable Path file;

    @Option(names = "--lang", paramLabel = "L", description = "java, python or go")
    private String language = "";

    @Option(names = "--json", description = "print one JSON object")
    private boolean json;

    /// @param code empty if only the judgement was saved
    private record Earlier(Optional<Judgement> judgement, Optional<Submission> code) {}

    public LabReplayCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        Earlier earlier = Files.isRegularFile(Path.of(id))
                ? printed(Path.of(id))
                : new RecentStories(context.home().directory())
                        .find(id)
                        .map(this::printed)
                        .orElseGet(this::stored);
        TestScope story = earlier.judgement()
                .flatMap(LabReport::story)
                .orElseThrow(() ->
                        new BadInputException(id + " has no story to replay. Only failed lab attempts have one."));
        var exercise = earlier.judgement().orElseThrow().exercise();
        Supplier<BadInputException> gone = () -> new BadInputException("There's no lab " + exercise + " anymore.");
        Lab lab = LabCatalog.read(context.content()).labs().values().stream()
                .filter(each -> LabType.id(each).equals(ExerciseStage.whole(exercise)))
                .findFirst()
                .orElseThrow(gone);
        int stage = ExerciseStage.number(exercise, lab.stages().size()).orElseThrow(gone);
        Submission code = Optional.ofNullable(file)
                .map(SourceFile::read)
                .map(source -> source.submission(exercise, source.language(language)))
                .or(earlier::code)
                .orElseThrow(
                        () -> new BadInputException(id + " has no code. Name the file with your solution after it."));
        Judgement judgement = played(lab, stage, code, story);
        var graded = new GradedSubmission(code, story, judgement, Optional.empty());
        Report report = new LabEditorAdapter().report(lab, graded);
        var terminal = context.terminal();
        if (json) {
            terminal.out().println(JudgementJson.write(judgement));
        } else {
            String title = new LabCliAdapter(lab, context.content()).title(stage);
            TerminalReport.lines(report, title, graded, terminal.paint()).forEach(terminal.out()::println);
        }
        return ExitCode.of(report.verdict());
    }

    private Judgement played(Lab lab, int stage, Submission code, TestScope story) throws InterruptedException {
        try (SharedProgramRunner shared = context.runnerForOneSubmission(code.language());
                var progress = new ProgressLine(context.terminal())) {
            LanguageLookup.require(shared.runner().toolchain(code.language()), code.language(), BadInputException::new);
            var grader = new LabGrader(lab, lab.stages().get(stage - 1), shared::runner);
            return new PauseRetryingGrader(grader, context.clock()).grade(code, story, progress);
        }
    }

    private Earlier printed(Path saved) {
        try {
            Judgement judgement = JudgementJson.read(Json.MAPPER.readTree(saved.toFile()));
            return new Earlier(Optional.of(judgement), Optional.empty());
        } catch (IOException | IllegalArgumentException e) {
            throw new BadInputException(
                    id + " isn't what ./onsite judge --json prints. Name the attempt first, then your fix.", e);
        }
    }

    private Earlier stored() {
        try (Store store = context.openStore()) {
            StoredSubmission stored = SubmissionId.of(id)
                    .flatMap(store.journal().history()::find)
                    .orElseThrow(() -> new BadInputException("There's no submission or file "
                            + ErrorText.quoted(id)
                            + ". The page and the terminal show a story's ID."));
            return new Earlier(stored.judgement(), Optional.of(stored.submission()));
        }
    }
}
