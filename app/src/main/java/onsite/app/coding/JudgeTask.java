package onsite.app.coding;

import java.util.ArrayList;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import onsite.app.context.TerminalExercise;
import onsite.app.terminal.ExitCode;
import onsite.app.terminal.ProgressLine;
import onsite.app.terminal.Terminal;
import onsite.app.terminal.TerminalColors;
import onsite.app.text.JudgementJson;
import onsite.exercise.Grader;
import onsite.exercise.Judgement;
import onsite.exercise.Problem;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;

/// A submission from `judge` or `watch`, and how to print its result. The server and [InProcessJudge] both use it, so
/// their output is identical.
///
/// @param problem empty for another exercise type
/// @param text that type's terminal formatting, if it has any
/// @param json whether to print one JSON object
/// @param explain false to stop at the verdict
record JudgeTask(
        Optional<Problem> problem,
        Optional<TerminalExercise> text,
        Submission submission,
        boolean json,
        boolean explain) {

    /// @return the exit code
    int run(Grader grader, Terminal terminal) throws InterruptedException {
        Judgement judgement = json ? printJson(grader, terminal) : print(grader, terminal);
        return ExitCode.of(judgement.verdict());
    }

    /// Prints the verdict as soon as it is known, and the evidence once it is complete.
    private Judgement print(Grader grader, Terminal terminal) throws InterruptedException {
        var printed = new AtomicInteger();
        Judgement judgement;
        try (var progress = new ProgressLine(terminal, verdict -> {
            if (printed.getAndSet(1) == 0) {
                terminal.out().println(headline(verdict, terminal.paint()));
                terminal.out().flush();
            }
        })) {
            judgement = grader.grade(submission, new TestScope.All(), progress);
        }
        var lines = new ArrayList<String>();
        if (text.map(TerminalExercise::followsUsualLines).orElse(true)) {
            Judgement shown =
                    explain || submission.statedTime().isPresent() ? judgement : judgement.withoutComplexity();
            lines.addAll(JudgementFormatter.lines(shown, problem, submission, terminal.paint()));
        }
        text.ifPresent(words -> lines.addAll(words.lines(judgement, terminal.paint())));
        lines.stream().skip(printed.get()).forEach(terminal.out()::println);
        return judgement;
    }

    private String headline(Judgement verdict, TerminalColors paint) {
        return text.filter(words -> !words.followsUsualLines())
                .map(words -> words.lines(verdict, paint).getFirst())
                .orElseGet(() -> JudgementFormatter.headline(verdict, paint));
    }

    private Judgement printJson(Grader grader, Terminal terminal) throws InterruptedException {
        Judgement judgement;
        try (var progress = new ProgressLine(terminal)) {
            judgement = grader.grade(submission, new TestScope.All(), progress);
        }
        terminal.out().println(JudgementJson.write(judgement));
        return judgement;
    }
}
