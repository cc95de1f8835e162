package onsite.app.exercises.assisted;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import onsite.codebase.assisted.AssistedExercise;
import onsite.codebase.assisted.AssistedTestRunner;
import onsite.codebase.assisted.TestRun;
import onsite.codebase.assisted.TestRun.Result;
import onsite.exercise.Grader;
import onsite.exercise.Judgement;
import onsite.exercise.Judgement.CaseResult;
import onsite.exercise.Judgement.Failure;
import onsite.exercise.JudgingListener;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import onsite.exercise.Verdict;
import onsite.runner.ExecutionSlot;
import onsite.runner.ProgramRunner;
import onsite.runner.sandbox.HostFailure;

/// Judges a program outside a round, against the tests of all stages. Only [TestScope.All] includes the hidden tests.
record AssistedGrader(AssistedExercise exercise, Supplier<ProgramRunner> programRunner) implements Grader {

    @Override
    public Judgement grade(Submission submission, TestScope scope, JudgingListener progress)
            throws InterruptedException {
        long began = System.nanoTime();
        if (submission.language() != exercise.about().language()) {
            String why = "This program is in " + exercise.about().language().label() + ".";
            return judgement(submission, Verdict.COMPILE_ERROR, failed(why), began);
        }
        try (ExecutionSlot slot = programRunner.get().acquire(progress)) {
            slot.moveToUntimedPool();
            progress.compiling();
            var tester = new AssistedTestRunner(exercise, slot);
            TestRun run = scope instanceof TestScope.All
                    ? tester.all(submission.files(), exercise.stages())
                    : tester.visible(submission.files(), exercise.stages());
            return judgement(submission, verdict(run), run, began);
        } catch (IOException e) {
            String why = HostFailure.explain(e, submission);
            return judgement(submission, Verdict.JUDGE_ERROR, failed(why), began);
        }
    }

    private static TestRun failed(String why) {
        return new TestRun(List.of(), Optional.of(why), List.of());
    }

    private static Verdict verdict(TestRun run) {
        if (run.trouble().isPresent()) {
            return run.messages().isEmpty() ? Verdict.RUN_TIME_ERROR : Verdict.COMPILE_ERROR;
        }
        return firstFailed(run).map(AssistedGrader::verdict).orElse(Verdict.ACCEPTED);
    }

    private static Verdict verdict(Result test) {
        if (test.passed()) {
            return Verdict.ACCEPTED;
        }
        return test.message().matches("(?:took|The program ran for) more than .*")
                ? Verdict.TIME_LIMIT_EXCEEDED
                : Verdict.WRONG_ANSWER;
    }

    private static Optional<Result> firstFailed(TestRun run) {
        return run.results().stream().filter(each -> !each.passed()).findFirst();
    }

    private Judgement judgement(Submission submission, Verdict verdict, TestRun run, long began) {
        Duration took = Duration.ofNanos(System.nanoTime() - began);
        Optional<String> none = Optional.empty();
        int passed = (int) run.results().stream().filter(Result::passed).count();
        Optional<Failure> failure = run.trouble()
                .or(() -> firstFailed(run).map(it -> "“%s” fails: %s".formatted(it.name(), it.message())))
                .map(message -> Failure.of(message, Optional.empty()));
        List<Result> shown = run.trouble().isEmpty() ? run.results() : List.of();
        List<CaseResult> cases = shown.stream()
                .map(it -> new CaseResult(it.name(), verdict(it), 0, none, none, none, it.printed(), it.message()))
                .toList();
        return Judgement.of(
                submission,
                verdict,
                passed,
                run.results().size(),
                failure,
                cases,
                run.messages(),
                new Judgement.Timings(Duration.ZERO, took, took),
                programRunner.get().sandbox(submission.language()));
    }
}
