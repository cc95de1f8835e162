package onsite.app.codereview;

import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.codereview.ReviewProgram.Flaw;
import onsite.app.submissions.CustomInputValidator;
import onsite.app.submissions.StallRetryingGrader;
import onsite.app.web.HttpErrorException;
import onsite.catalog.InputNotation;
import onsite.exercise.Grader;
import onsite.exercise.Growth;
import onsite.exercise.Judgement;
import onsite.exercise.Judgement.CaseResult;
import onsite.exercise.Judgement.Failure;
import onsite.exercise.JudgingListener;
import onsite.exercise.Problem;
import onsite.exercise.TestScope;
import onsite.exercise.Verdict;

/// Runs a program under review, and returns the outcome as the event fields that a round stores.
record ClaimVerifier(ReviewProgram program, Grader grader) {

    /// Ranks a growth rate. Ignores logarithmic factors, which measurements can't detect.
    static int degree(Growth growth) {
        return switch (growth) {
            case CONSTANT, LOGARITHMIC -> 0;
            case LINEAR, LINEARITHMIC -> 1;
            case QUADRATIC, QUADRATIC_LOG -> 2;
            case CUBIC -> 3;
            case EXPONENTIAL -> 4;
        };
    }

    /// @throws HttpErrorException unless the text is exactly one valid input for the problem
    Map<String, String> onTyped(Problem problem, CustomInputValidator check, String typed) {
        return on(problem, check.inputs(problem, typed, 1).getFirst());
    }

    /// Runs the program and the reference solution on one input.
    ///
    /// @return `input`, `expected`, `theirs`, and `fails`, which is nonempty if the program fails
    private Map<String, String> on(Problem problem, String input) {
        Judgement run = judged(program.source(), new TestScope.Custom(List.of(input)));
        CaseResult result = run.cases().stream().findFirst().orElseThrow(() -> unavailable(run));
        return Map.of(
                "input", InputNotation.showInput(problem.signature(), input),
                "expected", answer(problem, input, result.expected()).orElse(""),
                "theirs", answer(problem, input, result.actual()).orElse(result.message()),
                "fails", run.verdict() == Verdict.ACCEPTED ? "" : "yes");
    }

    private static Optional<String> answer(Problem problem, String input, Optional<String> json) {
        return json.map(it -> InputNotation.showAnswer(problem.signature(), input, it));
    }

    /// Demonstrates a wrong program's bug to a candidate who didn't find it. The run is only an illustration, so
    /// their answer counts even if it can't run.
    ///
    /// @param problem empty for a kata
    Map<String, String> ofFlaw(Optional<Problem> problem) {
        if (program.flaw() != Flaw.WRONG) {
            return Map.of();
        }
        try {
            return problem.map(it -> on(it, program.evidence()))
                    .orElseGet(() -> failure(judged(program.source(), new TestScope.All())));
        } catch (HttpErrorException refusal) {
            if (Thread.currentThread().isInterrupted()) {
                throw refusal;
            }
            return Map.of("message", "Onsite couldn't run it to show you how it fails.");
        }
    }

    /// @return `source`, `verdict`, `compiles`, and the fields of [#failure]
    Map<String, String> ofRepair(Optional<Problem> problem, String source) {
        Judgement run = judged(source, new TestScope.All());
        var fields = new HashMap<>(failure(run));
        fields.put("source", source);
        fields.put("verdict", run.label());
        fields.put("compiles", run.verdict() == Verdict.COMPILE_ERROR ? "" : "yes");
        fields.put("fails", run.verdict() == Verdict.ACCEPTED ? "" : "yes");
        if (problem.isPresent()) {
            fields.remove("order");
            run.failure()
                    .flatMap(Failure::smallest)
                    .ifPresent(it -> fields.put(
                            "input", InputNotation.showInput(problem.get().signature(), it.input())));
        }
        return fields;
    }

    /// @return `message`; for a kata also `bug` and `order`
    private static Map<String, String> failure(Judgement run) {
        return run.failure()
                .map(it -> Map.of(
                        "message", it.firstMessage(),
                        "bug", it.test(),
                        "order", it.input().orElse("")))
                .orElse(Map.of());
    }

    private Judgement judged(String source, TestScope scope) {
        try {
            Judgement run = new StallRetryingGrader(grader, Clock.systemUTC())
                    .grade(program.with(source), scope, JudgingListener.NONE);
            if (run.verdict() == Verdict.JUDGE_ERROR) {
                throw unavailable(run);
            }
            return run;
        } catch (IllegalArgumentException e) {
            throw new HttpErrorException(422, "Not run", String.valueOf(e.getMessage()));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new HttpErrorException(503, "Unavailable", "Onsite is shutting down.");
        }
    }

    private static HttpErrorException unavailable(Judgement run) {
        return new HttpErrorException(
                503,
                "Not run",
                "Onsite couldn't run this program: "
                        + run.failure().map(Failure::message).orElse("there's no result."));
    }
}
