package onsite.kattis;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.exercise.JudgingListener;
import onsite.exercise.Language;
import onsite.exercise.Verdict;
import onsite.runner.ExecutionSlot;
import onsite.runner.run.CapturedOutput;

/// Checks a package by running all that is in it: its input validators on the inputs, its output
/// validator on the answers, and every submission on every test.
final class KattisCheck {
    private static final int FAULTS_MAX = 50;

    private final ExecutionSlot slot;
    private final KattisReadResult reading;
    private final Consumer<String> listener;
    private final List<String> faults = new ArrayList<>();
    private final List<String> notes;
    private int judged;

    KattisCheck(ExecutionSlot slot, KattisReadResult reading, Consumer<String> listener) {
        this.slot = slot;
        this.reading = reading;
        this.listener = listener;
        this.notes = new ArrayList<>(reading.notes());
        reading.faults().forEach(fault -> faults.add(fault.toString()));
    }

    KattisCheckReport run() throws IOException, InterruptedException {
        if (reading.pack().isEmpty()) {
            return report(0);
        }
        KattisPackage pack = reading.pack().get();
        try (var session = KattisSession.open(pack, slot)) {
            inputs(pack.contents());
            if (!pack.isInteractive()) {
                outputs(session);
            }
            submissions(pack, session);
        } catch (UnusablePackageException e) {
            faults.add(e.sentence());
        }
        return report(pack.testsTotal());
    }

    private KattisCheckReport report(int tests) {
        List<String> shown = faults.subList(0, Math.min(FAULTS_MAX, faults.size()));
        return new KattisCheckReport(shown, tests, judged, notes);
    }

    private void inputs(KattisPackage.Contents pack)
            throws UnusablePackageException, IOException, InterruptedException {
        if (pack.inputValidators().isEmpty()) {
            notes.add("no input validator was run: there is none that is supported");
            return;
        }
        var validators = new ArrayList<CustomValidator>();
        try {
            for (ProgramSource source : pack.inputValidators()) {
                listener.accept("input validator " + source.name());
                validators.add(CustomValidator.build(source, pack, slot));
            }
            for (KattisTestCase test : withValidInput(pack)) {
                for (CustomValidator validator : validators) {
                    validator
                            .refusal(test)
                            .ifPresent(why -> faults.add("%s.in is not taken: the input validator %s %s"
                                    .formatted(test.name(), validator.name(), why)));
                }
            }
            for (KattisTestCase input : pack.invalidInputs()) {
                boolean refused = false;
                for (CustomValidator validator : validators) {
                    refused = refused || validator.refusal(input).isPresent();
                }
                if (!refused) {
                    faults.add(input.name() + ".in is taken, and has to be refused");
                }
            }
        } finally {
            validators.forEach(CustomValidator::close);
        }
    }

    /// The tests, and those under `valid_output` and `invalid_output`.
    private static List<KattisTestCase> withValidInput(KattisPackage.Contents pack) {
        return Stream.concat(pack.tests().tests(), pack.outputs().stream().map(KattisPackage.OutputSample::test))
                .distinct()
                .toList();
    }

    private void outputs(KattisSession session) throws IOException, InterruptedException {
        KattisPackage.Contents pack = session.pack();
        for (KattisPackage.OutputSample sample : pack.outputs()) {
            listener.accept("output " + sample.test().name());
            expect(session, sample.test(), sample.output(), sample.valid());
        }
        if (pack.validators().isEmpty()) {
            for (KattisTestCase test : pack.tests().tests().toList()) {
                var answer = new KattisPackage.OutputSample(test, test.answer(), true);
                if (!pack.outputs().contains(answer)) {
                    expect(session, test, test.answer(), true);
                }
            }
        }
    }

    private void expect(KattisSession session, KattisTestCase test, Path output, boolean valid)
            throws IOException, InterruptedException {
        TestCaseRunner.Verification verification = TestCaseRunner.verify(
                session.pack(), session.validators(), test, new CapturedOutput(Files.readAllBytes(output)));
        Verdict wanted = valid ? Verdict.ACCEPTED : Verdict.WRONG_ANSWER;
        if (verification.verdict() != wanted) {
            String fault = "%s of %s is judged %s, and has to be %s"
                    .formatted(
                            output.getFileName(),
                            test.name(),
                            verification.verdict().label(),
                            wanted.label());
            faults.add(fault + tail(verification.message()));
        }
    }

    private void submissions(KattisPackage pack, KattisSession session) throws IOException, InterruptedException {
        listener.accept("time limit");
        Duration cpu = new TimeLimitResolver(slot).of(session, notes);
        var margins = new TimeMarginCheck(session);
        for (KattisSubmission submission : pack.contents().submissions()) {
            if (!(submission.source().language() instanceof ProgramSource.SourceLanguage.Known(Language language))) {
                notes.add("submissions/%s is in %s, in which submissions are not judged here"
                        .formatted(submission.path(), submission.source().label()));
                continue;
            }
            Optional<String> missing = slot.languages().of(language).missing();
            if (missing.isPresent()) {
                notes.add("submissions/" + submission.path() + " was not run: " + missing.get());
                continue;
            }
            listener.accept(submission.path());
            judged++;
            KattisJudge.Result result = new KattisJudge(slot)
                    .judge(
                            pack,
                            session,
                            language,
                            submission.source().files(),
                            submission.entry(),
                            cpu,
                            true,
                            List.of(),
                            JudgingListener.NONE);
            new Verdicts(pack, submission, result).compare(faults);
            if (result.walk().isPresent()) {
                margins.remark(submission, language, result.walk().get())
                        .ifPresent(sentence -> notes.add("submissions/" + submission.path() + " " + sentence));
            }
        }
    }

    private static String tail(String message) {
        return message.isEmpty() ? "" : ": " + message;
    }

    /// Compares a submission's results with its expectations.
    private record Verdicts(KattisPackage pack, KattisSubmission submission, KattisJudge.Result result) {

        void compare(List<String> faults) {
            KattisJudgement judgement = result.judgement();
            Verdict verdict = judgement.verdict();
            String why = judgement.failure().map(f -> tail(f.message())).orElse("");
            if (verdict == Verdict.JUDGE_ERROR) {
                faults.add(named("is judged Judge Error" + why));
                return;
            }
            if (!submission.annotated().isEmpty() && !submission.annotated().contains(verdict)) {
                faults.add(named("earned %s, and @EXPECTED_RESULTS@ says %s%s"
                        .formatted(verdict.label(), ExpectedResults.shown(submission.annotated()), why)));
            }
            if (result.walk().isEmpty()) {
                boolean asked = submission.path().startsWith("compile_error/")
                        || submission.annotated().contains(Verdict.COMPILE_ERROR);
                if (!asked) {
                    faults.add(named("does not compile" + why));
                }
                return;
            }
            for (ExpectedResults expectation : submission.expectations()) {
                compare(expectation, result.walk().get(), faults);
            }
            scored(judgement, faults);
        }

        /// Checks scoring problems: `accepted` in `legacy` means by the package's own grading, and
        /// `partially_accepted` that the score isn't the best possible.
        private void scored(KattisJudgement judgement, List<String> faults) {
            boolean mustBeGraded = submission.partial()
                    || submission.path().startsWith("accepted/")
                            && pack.isScoring()
                            && submission.expectations().isEmpty();
            if (mustBeGraded && judgement.verdict() != Verdict.ACCEPTED) {
                faults.add(named("is graded " + judgement.verdict().label() + ", not Accepted"));
            }
            if (submission.partial() && !pack.isScoring()) {
                faults.add(named("is said to be accepted in part, and the problem has no scores"));
            }
            if (submission.partial() && isBest(judgement)) {
                faults.add(named("gets the best score, and is said to be accepted in part only"));
            }
        }

        private boolean isBest(KattisJudgement judgement) {
            return pack.contents().tests().grading() instanceof GradingRule.Flags flags
                    && judgement.score().isPresent()
                    && flags.range()
                            .isBest(
                                    judgement.score().getAsDouble(),
                                    pack.contents().minimizes());
        }

        private void compare(ExpectedResults expectation, TestGroupRunner walk, List<String> faults) {
            Optional<Glob> glob = expectation.tests().map(Glob::new);
            List<TestOutcome> outcomes = walk.outcomes().stream()
                    .filter(outcome ->
                            glob.isEmpty() || glob.get().matches(outcome.test().name()))
                    .toList();
            String where = expectation.tests().map(tests -> " on " + tests).orElse("");
            if (outcomes.isEmpty()) {
                faults.add(named("has an expectation" + where + ", where there is no test"));
                return;
            }
            outcomes.stream()
                    .filter(outcome -> !expectation.permitted().contains(ExpectedResults.coarse(outcome.verdict())))
                    .findFirst()
                    .ifPresent(outcome -> faults.add(named("earned %s on %s, where only %s may be%s"
                            .formatted(
                                    outcome.verdict().label(),
                                    outcome.test().name(),
                                    ExpectedResults.shown(expectation.permitted()),
                                    tail(outcome.message())))));
            if (outcomes.stream()
                    .noneMatch(outcome -> expectation.required().contains(ExpectedResults.coarse(outcome.verdict())))) {
                faults.add(named("earned "
                        + ExpectedResults.shown(
                                outcomes.stream().map(TestOutcome::verdict).collect(Collectors.toSet()))
                        + where
                        + ", and never "
                        + ExpectedResults.shown(expectation.required())));
            }
            expectation
                    .message()
                    .filter(message -> outcomes.stream()
                            .noneMatch(outcome -> outcome.feedback()
                                    .getOrDefault("judgemessage.txt", "")
                                    .contains(message)))
                    .ifPresent(message -> faults.add(named("brings no judge message with '" + message + "'" + where)));
            expectation.score().ifPresent(range -> compareScore(expectation, range, faults));
        }

        private void compareScore(ExpectedResults expectation, GradingRule.Range range, List<String> faults) {
            Optional<Double> score = expectation.tests().isEmpty()
                    ? result.judgement().score().stream().boxed().findFirst()
                    : scoreOf(result.judgement().groups(), expectation.tests().get());
            if (score.filter(range::holds).isEmpty()) {
                faults.add(named("earned "
                        + score.map(DecimalNumbers::shown).orElse("no")
                        + " points, and "
                        + DecimalNumbers.shown(range.from())
                        + (range.from() == range.to() ? "" : " to " + DecimalNumbers.shown(range.to()))
                        + " are expected"));
            }
        }

        private static Optional<Double> scoreOf(List<TestGroupResult> groups, String name) {
            for (TestGroupResult group : groups) {
                if (group.name().equals(name)) {
                    return group.score().stream().boxed().findFirst();
                }
                Optional<Double> inner = scoreOf(group.groups(), name);
                if (inner.isPresent()) {
                    return inner;
                }
            }
            return Optional.empty();
        }

        private String named(String sentence) {
            return "submissions/" + submission.path() + " " + sentence;
        }
    }
}
