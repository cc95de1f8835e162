package onsite.kattis;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.SortedMap;
import onsite.exercise.ExerciseId;
import onsite.exercise.Judgement.CaseResult;
import onsite.exercise.Judgement.CompilerMessage;
import onsite.exercise.Judgement.Failure;
import onsite.exercise.Judgement.Timings;
import onsite.exercise.JudgingListener;
import onsite.exercise.Language;
import onsite.exercise.Submission;
import onsite.exercise.Verdict;
import onsite.runner.ExecutionSlot;
import onsite.runner.language.Compilation;
import onsite.runner.language.StdioProgram;
import onsite.runner.sandbox.HostFailure;

/// Judges a submission with a package.
record KattisJudge(ExecutionSlot slot) {
    private static final int SHOWN_BYTES = 2 << 10;

    /// The result of judging one submission.
    ///
    /// @param walk every test that was run, even beyond what the judgement needs; empty if nothing ran
    record Result(KattisJudgement judgement, Optional<TestGroupRunner> walk) {}

    /// @return Judge Error with the cause if the package fails
    /// @throws IOException if Onsite itself failed
    KattisJudgement judge(KattisPackage pack, Submission submission, JudgingListener progress)
            throws IOException, InterruptedException {
        Language language = submission.language();
        try (var session = KattisSession.open(pack, slot)) {
            var notes = new ArrayList<String>();
            Duration cpu = new TimeLimitResolver(slot).of(session, notes);
            return judge(pack, session, language, submission.files(), Optional.empty(), cpu, false, notes, progress)
                    .judgement();
        } catch (UnusablePackageException e) {
            return judgeError(pack, language, e.sentence());
        } catch (IOException e) {
            return judgeError(
                    pack, language, HostFailure.behind(e).orElseThrow(() -> e).sentence());
        }
    }

    /// @param entry the class or file to start, where the package names one
    Result judge(
            KattisPackage pack,
            KattisSession session,
            Language language,
            SortedMap<String, String> files,
            Optional<String> entry,
            Duration cpu,
            boolean everyTest,
            List<String> notes,
            JudgingListener progress)
            throws IOException, InterruptedException {
        long began = System.nanoTime();
        var builder = new JudgementBuilder(pack, language, notes, began);
        Optional<String> refusal = refusal(pack, language, files);
        if (refusal.isPresent()) {
            return new Result(builder.rejected(List.of(CompilerMessage.general(refusal.get()))), Optional.empty());
        }
        progress.compiling();
        var build = session.build(language, files, entry);
        builder.compiled = Duration.ofNanos(System.nanoTime() - began);
        return switch (build) {
            case Compilation.Rejected(List<CompilerMessage> messages) ->
                new Result(builder.rejected(messages), Optional.empty());
            case Compilation.Done(StdioProgram program) -> {
                try (program) {
                    int total = pack.testsTotal();
                    progress.running(total);
                    long ran = System.nanoTime();
                    var done = new int[1];
                    TestGroupRunner walk = session.run(
                            program, language, cpu, everyTest, outcome -> progress.tested(++done[0], total));
                    builder.ran = Duration.ofNanos(System.nanoTime() - ran);
                    yield new Result(builder.concluded(walk.asJudged()), Optional.of(walk));
                }
            }
        };
    }

    private static Optional<String> refusal(KattisPackage pack, Language language, SortedMap<String, String> files) {
        if (!pack.contents().languages().contains(language)) {
            return Optional.of("the package does not allow " + language.label());
        }
        long bytes = files.values().stream()
                .mapToLong(text -> text.getBytes(StandardCharsets.UTF_8).length)
                .sum();
        long most = pack.contents().limits().codeBytes();
        return bytes > most
                ? Optional.of("the source has " + bytes + " bytes, and the package allows " + most)
                : Optional.empty();
    }

    KattisJudgement judgeError(KattisPackage pack, Language language, String sentence) {
        var builder = new JudgementBuilder(pack, language, List.of(), System.nanoTime());
        return builder.withoutTests(Verdict.JUDGE_ERROR, Failure.of(sentence, Optional.empty()), List.of());
    }

    /// Builds the judgement for one submission.
    private final class JudgementBuilder {
        private final KattisPackage pack;
        private final Language language;
        private final List<String> notes;
        private final long began;
        private Duration compiled = Duration.ZERO;
        private Duration ran = Duration.ZERO;

        JudgementBuilder(KattisPackage pack, Language language, List<String> notes, long began) {
            this.pack = pack;
            this.language = language;
            this.notes = notes;
            this.began = began;
        }

        KattisJudgement rejected(List<CompilerMessage> messages) {
            return withoutTests(Verdict.COMPILE_ERROR, Failure.of(messages.getFirst()), messages);
        }

        KattisJudgement concluded(TestGroupRunner walk) throws IOException {
            Optional<TestOutcome> broken = walk.judgeError();
            if (broken.isPresent()) {
                return judgeError(failure(broken.get()), walk);
            }
            try {
                TestGroupScoring.Grade grade = new TestGroupScoring(pack.isScoring(), walk)
                        .grade(pack.contents().tests());
                TestGroupResult all = grade.all();
                Optional<Failure> failure = Optional.empty();
                if (grade.cause().isPresent()) {
                    failure = Optional.of(failure(grade.cause().get()));
                }
                return withTests(all.verdict(), failure, walk, all.score(), all.groups());
            } catch (UnusablePackageException e) {
                return judgeError(Failure.of(e.sentence(), Optional.empty()), walk);
            }
        }

        private KattisJudgement judgeError(Failure failure, TestGroupRunner walk) throws IOException {
            return withTests(Verdict.JUDGE_ERROR, Optional.of(failure), walk, OptionalDouble.empty(), List.of());
        }

        private CaseResult result(TestOutcome outcome) throws IOException {
            boolean shown = outcome.test().sample() && !pack.isInteractive();
            return new CaseResult(
                    outcome.test().name(),
                    outcome.verdict(),
                    outcome.cpuMicros(),
                    shown ? Optional.of(beginning(outcome.test().input())) : Optional.empty(),
                    shown ? Optional.of(beginning(outcome.test().answer())) : Optional.empty(),
                    shown ? outcome.actual() : Optional.empty(),
                    outcome.printed(),
                    outcome.message());
        }

        private Failure failure(TestOutcome outcome) throws IOException {
            boolean shown = !pack.isInteractive();
            return new Failure(
                    outcome.test().name(),
                    shown ? Optional.of(beginning(outcome.test().input())) : Optional.empty(),
                    shown ? Optional.of(beginning(outcome.test().answer())) : Optional.empty(),
                    outcome.actual(),
                    Optional.empty(),
                    outcome.message(),
                    outcome.line());
        }

        private static String beginning(Path file) throws IOException {
            try (var in = Files.newInputStream(file)) {
                String text = new String(in.readNBytes(SHOWN_BYTES), StandardCharsets.UTF_8);
                return Files.size(file) > SHOWN_BYTES ? text + "…" : text;
            }
        }

        private KattisJudgement withTests(
                Verdict verdict,
                Optional<Failure> failure,
                TestGroupRunner walk,
                OptionalDouble score,
                List<TestGroupResult> groups)
                throws IOException {
            List<TestOutcome> outcomes = walk.outcomes();
            var cases = new ArrayList<CaseResult>();
            for (TestOutcome outcome : outcomes) {
                cases.add(result(outcome));
            }
            return new KattisJudgement(
                    verdict,
                    ExerciseId.problem(pack.slug()),
                    language,
                    (int) outcomes.stream().filter(TestOutcome::accepted).count(),
                    pack.testsTotal(),
                    failure,
                    cases,
                    List.of(),
                    timings(),
                    outcomes.stream()
                            .mapToLong(TestOutcome::memoryBytesMax)
                            .max()
                            .orElse(0),
                    slot.sandbox().description(),
                    score,
                    groups,
                    notes);
        }

        private KattisJudgement withoutTests(Verdict verdict, Failure failure, List<CompilerMessage> messages) {
            return new KattisJudgement(
                    verdict,
                    ExerciseId.problem(pack.slug()),
                    language,
                    0,
                    pack.testsTotal(),
                    Optional.of(failure),
                    List.of(),
                    messages,
                    timings(),
                    0,
                    slot.sandbox().description(),
                    OptionalDouble.empty(),
                    List.of(),
                    notes);
        }

        private Timings timings() {
            return new Timings(compiled, ran, Duration.ofNanos(System.nanoTime() - began));
        }
    }
}
