package onsite.app.exercises.codereview;

import java.time.Clock;
import java.util.List;
import java.util.Optional;
import onsite.app.platform.refusal.RefusalException;
import onsite.app.platform.refusal.Refusals;
import onsite.app.platform.submissions.CustomInputValidator;
import onsite.app.platform.submissions.PauseRetryingGrader;
import onsite.app.platform.text.RecordJson;
import onsite.catalog.InputNotation;
import onsite.codebase.review.ProgramUnderReview;
import onsite.codebase.review.ProgramUnderReview.Flaw;
import onsite.codebase.review.ReviewEvent.ProgramRun;
import onsite.codebase.review.ReviewEvent.Repair;
import onsite.concurrency.Interleaving;
import onsite.exercise.Grader;
import onsite.exercise.Judgement;
import onsite.exercise.Judgement.CaseResult;
import onsite.exercise.Judgement.Failure;
import onsite.exercise.JudgingListener;
import onsite.exercise.Problem;
import onsite.exercise.TestScope;
import onsite.exercise.Verdict;

/// Runs a program under review, or a candidate's repair of it.
record ReviewedProgramRunner(ProgramUnderReview program, Grader grader) {

    /// @throws RefusalException unless the text is exactly one valid input for the problem
    ProgramRun onTyped(Problem problem, CustomInputValidator check, String typed) {
        return on(problem, check.inputs(problem, typed, 1).getFirst());
    }

    /// Runs the program and the reference solution on one input.
    private ProgramRun on(Problem problem, String input) {
        Judgement run = judged(program.source(), new TestScope.Custom(List.of(input)));
        CaseResult result = run.cases().stream().findFirst().orElseThrow(() -> unavailable(run));
        return new ProgramRun(
                InputNotation.showInput(problem.signature(), input),
                answer(problem, input, result.expected()).orElse(""),
                answer(problem, input, result.actual()).orElse(result.message()),
                run.verdict() != Verdict.ACCEPTED,
                "",
                "",
                "");
    }

    private static Optional<String> answer(Problem problem, String input, Optional<String> json) {
        return json.map(it -> InputNotation.showAnswer(problem.signature(), input, it));
    }

    /// Demonstrates a wrong program's bug to a candidate who didn't find it. The run is only an illustration, so
    /// their answer counts even if it can't run.
    ///
    /// @param problem empty for a kata
    ProgramRun ofFlaw(Optional<Problem> problem) {
        if (program.flaw() != Flaw.WRONG) {
            return ProgramRun.NONE;
        }
        try {
            return problem.map(it -> on(it, program.evidence()))
                    .orElseGet(() -> failure(judged(program.source(), new TestScope.All()), Optional.empty()));
        } catch (RefusalException refusal) {
            if (Thread.currentThread().isInterrupted()) {
                throw refusal;
            }
            return new ProgramRun("", "", "", false, "Onsite couldn't run it to show you how it fails.", "", "");
        }
    }

    Repair ofRepair(Optional<Problem> problem, String source) {
        Judgement run = judged(source, new TestScope.All());
        return new Repair(source, run.label(), run.verdict() != Verdict.COMPILE_ERROR, failure(run, problem));
    }

    /// Has the smallest failing input for a problem, and the failing interleaving for a kata.
    private static ProgramRun failure(Judgement run, Optional<Problem> problem) {
        Optional<Failure> failure = run.failure();
        return new ProgramRun(
                problem.flatMap(it -> failure.flatMap(Failure::smallest)
                                .map(smallest -> InputNotation.showInput(it.signature(), smallest.input())))
                        .orElse(""),
                "",
                "",
                run.verdict() != Verdict.ACCEPTED,
                failure.map(Failure::firstMessage).orElse(""),
                failure.map(Failure::test).orElse(""),
                run.evidence(Interleaving.class).map(RecordJson::write).orElse(""));
    }

    private Judgement judged(String source, TestScope scope) {
        try {
            Judgement run = new PauseRetryingGrader(grader, Clock.systemUTC())
                    .grade(program.with(source), scope, JudgingListener.NONE);
            if (run.verdict() == Verdict.JUDGE_ERROR) {
                throw unavailable(run);
            }
            return run;
        } catch (IllegalArgumentException e) {
            throw Refusals.invalid("Not run", String.valueOf(e.getMessage()));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw Refusals.unavailable("Unavailable", "Onsite is shutting down.");
        }
    }

    private static RefusalException unavailable(Judgement run) {
        return Refusals.unavailable(
                "Not run",
                "Onsite couldn't run this program: "
                        + run.failure().map(Failure::message).orElse("there's no result."));
    }
}
