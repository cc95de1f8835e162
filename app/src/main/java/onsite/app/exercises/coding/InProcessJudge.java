package onsite.app.exercises.coding;

import java.util.Optional;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.store.Store;
import onsite.app.platform.submissions.FallbackNotingGrader;
import onsite.app.platform.submissions.LanguageLookup;
import onsite.app.platform.submissions.PauseRetryingGrader;
import onsite.app.platform.submissions.SharedProgramRunner;
import onsite.app.platform.submissions.VerdictOnlyGrader;
import onsite.app.platform.text.BadInputException;
import onsite.app.platform.text.Terminal;
import onsite.catalog.snapshot.LoadedContent;
import onsite.exercise.ExerciseId;
import onsite.exercise.Grader;
import onsite.exercise.Language;
import onsite.exercise.Problem;
import onsite.judge.ProblemGrader;

/// Judges any exercise type in the command line's own process, when no server does.
///
/// @param own opened lazily
record InProcessJudge(CommandContext context, SharedProgramRunner own) implements AutoCloseable {

    /// @return the exit code
    /// @throws BadInputException if the exercise has no grader, or the language isn't installed
    int run(CliJudgeRequest task, Terminal terminal) throws InterruptedException {
        // A coding problem is already loaded, and needs no other content.
        Optional<LoadedContent> content =
                task.problem().isPresent() ? Optional.empty() : Optional.of(context.loadContent());
        Grader grader = task.problem()
                .<Grader>map(each -> new ProblemGrader(each, own::judge))
                .orElseGet(() -> grader(task.submission().exercise(), content.orElseThrow()));
        Language language = task.submission().language();
        LanguageLookup.require(own.runner().toolchain(language), language, BadInputException::new);
        Grader noting = new FallbackNotingGrader(grader, own::fallbackNote);
        Grader wanted = task.explain() ? noting : VerdictOnlyGrader.onAllTests(noting);
        try (Store store = task.saving() == CliJudgeRequest.Saving.NEVER ? null : context.openStore()) {
            return task.run(
                    new PauseRetryingGrader(wanted, context.clock()),
                    graded -> context.report(graded, content.orElseThrow()),
                    terminal,
                    () -> context.home().directory(),
                    Optional.ofNullable(store).map(open -> new CliSubmissionSaver(open, task, context.clock())));
        }
    }

    /// Generates tests in the background. Never asks whether code may run without a sandbox.
    void prepare(Problem problem, Language language) {
        if (own.mayRun()) {
            new ProblemGrader(problem, own::judge).prepare(language);
        }
    }

    private Grader grader(ExerciseId exercise, LoadedContent content) {
        return context.grader(exercise, content, own)
                .orElseThrow(() ->
                        new BadInputException("There's no exercise " + exercise + " that you can submit code for."));
    }

    @Override
    public void close() {
        own.close();
    }
}
