package onsite.app.exercises.coding;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import onsite.app.platform.context.CliAdapter;
import onsite.app.platform.report.GradedSubmission;
import onsite.app.platform.report.Report;
import onsite.app.platform.report.TerminalReport;
import onsite.app.platform.text.ExitCode;
import onsite.app.platform.text.JudgementJson;
import onsite.app.platform.text.ProgressLine;
import onsite.app.platform.text.Terminal;
import onsite.app.platform.text.TerminalColors;
import onsite.exercise.Grader;
import onsite.exercise.Judgement;
import onsite.exercise.Problem;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import onsite.exercise.Verdict;

/// A submission from `judge`, `submit` or `watch`, and how to print its result. The server and [InProcessJudge] both
/// use it, so their output is identical.
///
/// @param problem empty for another exercise type
/// @param text that type's terminal adapter, if it has one
/// @param json whether to print one JSON object
/// @param explain false to stop at the verdict
record CliJudgeRequest(
        Optional<Problem> problem,
        Optional<CliAdapter> text,
        Submission submission,
        boolean json,
        boolean explain,
        Saving saving) {

    /// Whether the submission is stored, and counts as practice.
    enum Saving {
        NEVER,
        ALWAYS,
        /// For each save of a file, which is often unfinished: only what somebody would have submitted.
        PAST_EXAMPLES
    }

    /// Prints the verdict as soon as it is known, and the evidence once it is complete.
    ///
    /// @param reports describes a judgement; not called for a coding problem
    /// @param home Onsite's data folder
    /// @param saver empty if it isn't stored
    /// @return the exit code
    int run(
            Grader grader,
            Function<GradedSubmission, Report> reports,
            Terminal terminal,
            Supplier<Path> home,
            Optional<CliSubmissionSaver> saver)
            throws InterruptedException {
        var printed = new AtomicInteger();
        Judgement judgement;
        try (var progress = new ProgressLine(terminal, verdict -> {
            saver.ifPresent(it -> it.announce(verdict));
            if (!json && printed.getAndSet(1) == 0) {
                String headline = problem.isPresent()
                        ? JudgementFormatter.headline(verdict, terminal.paint())
                        : lines(verdict, reports, terminal.paint()).getFirst();
                terminal.out().println(headline);
                terminal.out().flush();
            }
        })) {
            judgement = grader.grade(submission, new TestScope.All(), progress);
        }
        Optional<String> saved = saver.map(it -> it.finish(judgement));
        if (json) {
            terminal.out().println(JudgementJson.write(judgement));
        } else {
            lines(judgement, reports, terminal.paint()).stream()
                    .skip(printed.get())
                    .forEach(terminal.out()::println);
            if (judgement.verdict() == Verdict.WRONG_ANSWER) {
                text.flatMap(it -> it.afterFailure(judgement, home))
                        .ifPresent(advice -> terminal.out().println("\n  " + advice));
            }
        }
        terminal.out().flush();
        saved.ifPresent(terminal.err()::println);
        return ExitCode.of(judgement.verdict());
    }

    private List<String> lines(Judgement judgement, Function<GradedSubmission, Report> reports, TerminalColors paint) {
        if (problem.isPresent()) {
            boolean measured = explain || submission.statedTime().isPresent();
            Judgement shown = measured ? judgement : judgement.withoutComplexity();
            return JudgementFormatter.lines(shown, problem.get(), submission, paint);
        }
        var graded = new GradedSubmission(submission, new TestScope.All(), judgement, Optional.empty());
        String title = text.map(it -> it.title(graded.stage(it.stages())))
                .orElse(submission.exercise().text());
        var lines = new ArrayList<>(TerminalReport.lines(reports.apply(graded), title, graded, paint));
        if (judgement.verdict() == Verdict.ACCEPTED) {
            text.flatMap(it -> it.next(graded.stage(it.stages()), submission.language()))
                    .ifPresent(
                            next -> lines.addAll(("\n" + next.indent(2)).lines().toList()));
        }
        if (judgement.verdict() == Verdict.COMPILE_ERROR) {
            text.filter(it -> it.stages() > 1 && graded.stage(it.stages()) == it.stages())
                    .ifPresent(it -> lines.addAll(List.of("", "  " + earlierStageAdvice(it))));
        }
        return lines;
    }

    /// An exercise's bare name means its last stage, which code for an earlier stage often doesn't fit.
    private static String earlierStageAdvice(CliAdapter exercise) {
        return "Onsite judged the last %s. If your code is for an earlier one, name it, as in --stage 1."
                .formatted(exercise.stageNoun());
    }
}
