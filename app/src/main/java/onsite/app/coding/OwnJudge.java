package onsite.app.coding;

import onsite.app.command.Surroundings;
import onsite.app.submissions.Languages;
import onsite.app.submissions.SharedWorkshop;
import onsite.app.submissions.StallGuard;
import onsite.app.submissions.VerdictOnly;
import onsite.app.terminal.BadInput;
import onsite.app.terminal.Terminal;
import onsite.exercise.ExerciseId;
import onsite.exercise.Grader;
import onsite.exercise.Language;
import onsite.exercise.Problem;
import onsite.judge.ProblemGrader;

/// Judges any exercise type in the command line's own process, when no server does.
final class OwnJudge implements AutoCloseable {
    private final Surroundings surroundings;
    private final SharedWorkshop own;

    /// @param own opened lazily
    OwnJudge(Surroundings surroundings, SharedWorkshop own) {
        this.surroundings = surroundings;
        this.own = own;
    }

    /// @return the exit code
    /// @throws BadInput if the exercise has no grader, or the language isn't installed
    int run(JudgeTask task, Terminal terminal) throws InterruptedException {
        Grader grader = task.problem()
                .<Grader>map(each -> new ProblemGrader(each, own::judge))
                .orElseGet(() -> grader(task.submission().exercise()));
        Language language = task.submission().language();
        Languages.require(own.workshop().toolchain(language), language, BadInput::new);
        Grader wanted = task.explain() ? grader : new VerdictOnly(grader);
        return task.run(new StallGuard(wanted, surroundings.clock()), terminal);
    }

    /// Generates tests in the background. Never asks whether code may run without a sandbox.
    void prepare(Problem problem, Language language) {
        if (own.mayRun()) {
            new ProblemGrader(problem, own::judge).prepare(language);
        }
    }

    private Grader grader(ExerciseId exercise) {
        return surroundings
                .grader(exercise, surroundings.everything(), own)
                .orElseThrow(() -> new BadInput("There's no exercise " + exercise + " that you can submit code for."));
    }

    @Override
    public void close() {
        own.close();
    }
}
