package onsite.codebase.squash;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import onsite.codebase.Codebase;
import onsite.codebase.CompiledCodebase;
import onsite.codebase.CompiledCodebase.TestResult;
import onsite.codebase.StdioTestCase;
import onsite.exercise.Grader;
import onsite.exercise.Judgement;
import onsite.exercise.Judgement.CaseResult;
import onsite.exercise.Judgement.CompilerMessage;
import onsite.exercise.Judgement.Failure;
import onsite.exercise.JudgingListener;
import onsite.exercise.Language;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import onsite.exercise.Verdict;
import onsite.runner.ExecutionSlot;
import onsite.runner.ProgramRunner;
import onsite.runner.language.Compilation;
import onsite.runner.sandbox.HostFailure;

/// Grades fixes for one bug squash.
///
/// - [TestScope.All] runs the examples and the hidden tests, up to the first failure. The judgement reveals only a
///   hidden test's name. The candidate's own tests follow, and don't count.
/// - [TestScope.Samples] runs the candidate's own tests.
/// - [TestScope.Custom] runs inputs, and shows their output.
///
/// The judgement's cases include only tests that candidates may see.
public record SquashGrader(BugSquash squash, Supplier<ProgramRunner> programRunner) implements Grader {
    private static final int OWN_TESTS_MAX = 50;

    @Override
    public boolean takesStandardInput() {
        return true;
    }

    @Override
    public Judgement grade(Submission submission, TestScope scope, JudgingListener progress)
            throws InterruptedException {
        var judging = new Judging(submission, progress);
        Language language = squash.about().language();
        if (submission.language() != language) {
            return judging.refused(
                    Verdict.COMPILE_ERROR, "This program is in " + language.label() + ", so your fix has to be, too.");
        }
        try (ExecutionSlot slot = programRunner.get().acquire(progress)) {
            slot.moveToUntimedPool();
            progress.compiling();
            return switch (CompiledCodebase.of(slot, new Codebase(language, submission.files()))) {
                case Compilation.Rejected<CompiledCodebase>(var messages) -> judging.rejected(messages);
                case Compilation.Done<CompiledCodebase>(CompiledCodebase build) -> {
                    try (build) {
                        yield judging.run(build, scope);
                    }
                }
            };
        } catch (IOException e) {
            return judging.refused(Verdict.JUDGE_ERROR, HostFailure.explain(e, submission));
        }
    }

    @Override
    public Optional<List<CompilerMessage>> compileErrors(Submission draft, String owner)
            throws IOException, InterruptedException {
        try (ExecutionSlot slot = programRunner.get().awaitIdleSlot()) {
            return switch (CompiledCodebase.of(slot, new Codebase(squash.about().language(), draft.files()))) {
                case Compilation.Rejected<CompiledCodebase>(var messages) -> Optional.of(messages);
                case Compilation.Done<CompiledCodebase>(CompiledCodebase build) -> {
                    build.close();
                    yield Optional.of(List.of());
                }
            };
        }
    }

    private final class Judging {
        private final Submission submission;
        private final JudgingListener progress;
        private final long began = System.nanoTime();
        private final List<CaseResult> shown = new ArrayList<>();
        private List<CompilerMessage> messages = List.of();
        private Duration compiling = Duration.ZERO;
        private int passed;
        private int total;

        Judging(Submission submission, JudgingListener progress) {
            this.submission = submission;
            this.progress = progress;
        }

        Judgement run(CompiledCodebase build, TestScope scope) throws IOException, InterruptedException {
            compiling = elapsed();
            List<StdioTestCase> own = StdioTestCase.parse(submission.files().getOrDefault(BugSquash.TESTS, ""));
            return switch (scope) {
                case TestScope.All _ -> all(build, own);
                case TestScope.Samples _ ->
                    visible(build, own.isEmpty() ? StdioTestCase.parse(squash.examples()) : own);
                case TestScope.Custom(List<String> inputs) ->
                    visible(
                            build,
                            inputs.stream()
                                    .map(text -> new StdioTestCase("Your input", text, Optional.empty()))
                                    .toList());
            };
        }

        private Judgement all(CompiledCodebase build, List<StdioTestCase> own)
                throws IOException, InterruptedException {
            List<StdioTestCase> examples = StdioTestCase.parse(squash.examples());
            var tests = new ArrayList<>(examples);
            tests.addAll(squash.hidden());
            total = tests.size();
            progress.running(total);
            Optional<TestResult> failed = Optional.empty();
            while (failed.isEmpty() && passed < total) {
                failed = Optional.of(build.run(tests.get(passed))).filter(each -> !each.passed());
                passed += failed.isEmpty() ? 1 : 0;
                progress.tested(passed, total);
            }
            if (failed.isPresent() && passed < examples.size()) {
                shown.add(failed.get().result());
            } else {
                List<String> known = examples.stream().map(Judging::content).toList();
                show(
                        build,
                        own.stream()
                                .filter(test -> !known.contains(content(test)))
                                .toList());
            }
            return concluded(failed);
        }

        private static String content(StdioTestCase test) {
            return test.input().strip() + "\n---\n" + test.expected().orElse("").strip();
        }

        private Judgement visible(CompiledCodebase build, List<StdioTestCase> tests)
                throws IOException, InterruptedException {
            if (tests.size() > OWN_TESTS_MAX) {
                return refused(
                        Verdict.COMPILE_ERROR,
                        "%s has %s tests, and Onsite runs at most %s."
                                .formatted(BugSquash.TESTS, tests.size(), OWN_TESTS_MAX));
            }
            total = tests.size();
            progress.running(total);
            List<TestResult> results = show(build, tests);
            passed = (int) results.stream().filter(TestResult::passed).count();
            return concluded(results.stream().filter(each -> !each.passed()).findFirst());
        }

        /// Stops after a test that runs out of time, because the others probably would, too.
        private List<TestResult> show(CompiledCodebase build, List<StdioTestCase> tests)
                throws IOException, InterruptedException {
            var results = new ArrayList<TestResult>();
            for (StdioTestCase test : tests.subList(0, Math.min(tests.size(), OWN_TESTS_MAX))) {
                TestResult tested = build.run(test);
                results.add(tested);
                shown.add(tested.result());
                if (tested.result().verdict() == Verdict.TIME_LIMIT_EXCEEDED) {
                    break;
                }
            }
            return results;
        }

        private Judgement concluded(Optional<TestResult> failed) {
            messages = failed.flatMap(TestResult::crashedAt).stream().toList();
            Optional<CaseResult> result = failed.map(TestResult::result);
            return judgement(result.map(CaseResult::verdict).orElse(Verdict.ACCEPTED), result.map(Judging::failure));
        }

        private static Failure failure(CaseResult test) {
            // Don't say which line differs: that would help to guess the expected output.
            boolean wrong = test.verdict() == Verdict.WRONG_ANSWER;
            return new Failure(
                    test.name(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    wrong ? "The output is wrong." : test.message(),
                    Optional.empty());
        }

        Judgement rejected(List<CompilerMessage> found) {
            messages = found;
            compiling = elapsed();
            return refused(Verdict.COMPILE_ERROR, found.getFirst().message());
        }

        Judgement refused(Verdict verdict, String message) {
            return judgement(verdict, Optional.of(Failure.of(message, Optional.empty())));
        }

        private Duration elapsed() {
            return Duration.ofNanos(System.nanoTime() - began);
        }

        private Judgement judgement(Verdict verdict, Optional<Failure> failure) {
            Duration all = elapsed();
            var timings = new Judgement.Timings(compiling, all.minus(compiling), all);
            String sandbox = programRunner.get().sandbox(submission.language());
            return Judgement.of(submission, verdict, passed, total, failure, shown, messages, timings, sandbox);
        }
    }
}
