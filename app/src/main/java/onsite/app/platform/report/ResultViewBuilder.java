package onsite.app.platform.report;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import onsite.app.platform.html.FormattedTime;
import onsite.app.platform.html.HighlightedDiff;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.PastedProblem;
import onsite.app.platform.registry.PastedProblems;
import onsite.app.platform.registry.Recommendation;
import onsite.app.platform.store.StoredSubmission;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.text.ComplexityDescriber;
import onsite.app.platform.text.DisplaySanitizer;
import onsite.catalog.InputNotation;
import onsite.exercise.ExerciseId;
import onsite.exercise.Judgement;
import onsite.exercise.Judgement.CaseResult;
import onsite.exercise.Judgement.Failure;
import onsite.exercise.Judgement.FollowUp;
import onsite.exercise.Judgement.MeasuredComplexity;
import onsite.exercise.Problem;
import onsite.exercise.Signature;
import onsite.exercise.Slug;
import onsite.exercise.TestAuthor;
import onsite.exercise.TestScope;
import onsite.exercise.Verdict;
import onsite.exercise.text.HumanFormat;

/// Builds the [SubmissionResultView] of a stored submission.
///
/// @param awaited whether a submission without a verdict is going to get one
/// @param next the recommendation after an exercise; empty in mock rounds
/// @param variations looks up a solved problem's follow-ups
public record ResultViewBuilder(
        Clock clock,
        ZoneId zone,
        Predicate<SubmissionId> awaited,
        Optional<Function<ExerciseId, Optional<Recommendation>>> next,
        Function<Slug, List<Problem>> variations) {
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    public ResultViewBuilder(Clock clock, ZoneId zone, Predicate<SubmissionId> awaited) {
        this(clock, zone, awaited, Optional.empty(), _ -> List.of());
    }

    /// A copy for practice outside mock rounds, which adds hints and the next step.
    public ResultViewBuilder with(
            Function<ExerciseId, Optional<Recommendation>> next, Function<Slug, List<Problem>> variations) {
        return new ResultViewBuilder(clock, zone, awaited, Optional.of(next), variations);
    }

    /// @param problem empty when it is no longer in the catalog; values are then shown as stored
    public SubmissionResultView view(StoredSubmission stored, Optional<Problem> problem) {
        return view(stored, problem, "");
    }

    /// @param comesBack a sentence about the problem's next review, shown only if this submission solved it
    public SubmissionResultView view(StoredSubmission stored, Optional<Problem> problem, String comesBack) {

        Optional<Judgement> judged = stored.judgement();
        boolean all = stored.scope() instanceof TestScope.All;
        List<CaseResult> cases = judged.map(Judgement::cases).orElse(List.of());
        Optional<Failure> failure = judged.flatMap(Judgement::failure)
                .or(() -> judged.flatMap(Judgement::followUp).flatMap(FollowUp::failure));
        ExerciseId exercise = stored.submission().exercise();
        boolean isSolved = all && judged.isPresent() && judged.get().verdict() == Verdict.ACCEPTED;
        boolean isExplained =
                stored.judged().filter(StoredSubmission.Judged::explained).isPresent();
        boolean isPending = judged.isEmpty() && awaited.test(stored.id());

        String explaining = judged.isEmpty() || isExplained ? "" : explaining(judged.get());
        String gist =
                judged.map(it -> VerdictSummary.of(it, stored.scope(), problem)).orElse("");
        String message = failure.map(it -> sentence(it.firstMessage())).orElse("");
        Optional<MeasuredComplexity> complexity = judged.flatMap(Judgement::complexity);
        ComplexityDescriber words = ComplexityDescriber.PRETTY.about(problem);
        Optional<ComplexityChart> growth =
                complexity.filter(it -> !it.points().isEmpty()).map(it -> ComplexityChart.of(it, words));
        Optional<ComplexityChart> memory =
                complexity.flatMap(MeasuredComplexity::memory).map(it -> ComplexityChart.of(it, words));
        List<CaseResult> samples = all ? List.of() : cases;
        List<Problem> similar =
                isSolved && problem.isPresent() ? variations.apply(problem.get().slug()) : List.of();

        return new SubmissionResultView(
                stored.id().text(),
                scope(stored.scope()),
                stored.submission().language().id(),
                judged.map(VerdictBadge::of),
                isPending,
                explaining,
                gist,
                judged.filter(VerdictSummary::isRejectedOrSlow).isPresent(),
                judged.map(judgement -> facts(judgement, stored.scope())).orElse(List.of()),
                message,
                failure.flatMap(Failure::firstLine),
                judged.map(Judgement::diagnostics).map(CompilerMessageView::of).orElse(List.of()),
                all && failure.isPresent() ? evidence(failure.get(), isSolved, problem) : List.of(),
                samples.stream().map(each -> sampleCase(each, cases, problem)).toList(),
                all ? ComplexityClaimView.of(stored, problem) : Optional.empty(),
                growth,
                memory,
                all ? printed(cases, failure) : "",
                isSolved ? next(exercise) : Optional.empty(),
                similar,
                next.isPresent() ? ExerciseRegistry.address(exercise) : "",
                next.isPresent() && problem.filter(it -> !it.hasOnlyExamples()).isPresent(),
                all ? judged.flatMap(it -> pasted(stored.id(), it)) : Optional.empty(),
                judged.flatMap(Judgement::fallback),
                isSolved ? comesBack : "");
    }

    private Optional<SubmissionResultView.Pasted> pasted(SubmissionId id, Judgement judgement) {
        boolean isDisputable =
                next.isPresent() && !PastedProblem.Dispute.of(judgement).isEmpty();
        String dispute =
                isDisputable ? PastedProblems.address(judgement.exercise().slug()) + "?dispute=" + id : "";
        return judgement
                .evidence(TestAuthor.class)
                .filter(_ -> judgement.verdict() != Verdict.COMPILE_ERROR)
                .map(author -> new SubmissionResultView.Pasted(author.caveat(), dispute));
    }

    /// The recommendation after an exercise; empty in mock rounds.
    public Optional<Recommendation> next(ExerciseId done) {
        return next.flatMap(after -> after.apply(done));
    }

    public VerdictBadge sign(StoredSubmission stored) {
        return stored.judgement()
                .map(VerdictBadge::of)
                .orElseGet(() -> awaited.test(stored.id()) ? VerdictBadge.WAITING : VerdictBadge.NOT_JUDGED);
    }

    public FormattedTime moment(StoredSubmission stored) {
        return moment(stored.at());
    }

    public FormattedTime moment(Instant at) {
        return FormattedTime.of(at, clock.instant(), zone);
    }

    private static String explaining(Judgement judgement) {
        if (judgement.followUp().filter(asked -> !asked.slow()).isPresent()) {
            return "Looking into the follow-up…";
        }
        return switch (judgement.verdict()) {
            case WRONG_ANSWER, RUN_TIME_ERROR -> "Finding the smallest input that fails…";
            case ACCEPTED -> "Measuring how time and memory grow…";
            case TIME_LIMIT_EXCEEDED, MEMORY_LIMIT_EXCEEDED, OUTPUT_LIMIT_EXCEEDED, COMPILE_ERROR, JUDGE_ERROR ->
                "Measuring time complexity…";
        };
    }

    private static String scope(TestScope scope) {
        return switch (scope) {
            case TestScope.All all -> "all";
            case TestScope.Samples samples -> "samples";
            case TestScope.Custom custom -> "custom";
        };
    }

    private static List<SubmissionResultView.Fact> facts(Judgement judgement, TestScope scope) {
        List<SubmissionResultView.Fact> facts = new ArrayList<>();
        if (judgement.testsTotal() > 0) {
            facts.add(new SubmissionResultView.Fact(
                    scope instanceof TestScope.Custom ? "Inputs passed" : "Tests passed",
                    judgement.testsPassed() + " of " + judgement.testsTotal()));
        }
        if (!judgement.cases().isEmpty()) {
            long slowest = judgement.cases().stream()
                    .mapToLong(CaseResult::cpuMicros)
                    .max()
                    .orElse(0);
            facts.add(new SubmissionResultView.Fact("Slowest test", HumanFormat.micros(slowest)));
        }
        if (judgement.memoryBytesMax() > 0) {
            String bytes = HumanFormat.bytes(judgement.memoryBytesMax());
            facts.add(new SubmissionResultView.Fact("Process memory", bytes));
        }
        return facts;
    }

    private static List<SubmissionResultView.Evidence> evidence(
            Failure failure, boolean isFollowUp, Optional<Problem> problem) {
        String test = isFollowUp ? "Failing follow-up test" : "Failing test";
        List<SubmissionResultView.Evidence> evidence = new ArrayList<>();
        failure.smallest()
                .filter(smallest -> !smallest.input().isEmpty())
                .ifPresent(smallest -> evidence.add(shown(
                        "smallest-input",
                        isFollowUp ? "Smallest failing input for the follow-up" : "Smallest failing input",
                        smallest.input(),
                        Optional.of(smallest.expected()),
                        smallest.answer(),
                        problem)));
        failure.input()
                .ifPresent(input -> evidence.add(shown(
                        "failing-input",
                        failure.test().isEmpty() ? test : test + ": " + failure.test(),
                        input,
                        failure.expected(),
                        failure.actual(),
                        problem)));
        return evidence;
    }

    private static SubmissionResultView.Case sampleCase(
            CaseResult test, List<CaseResult> all, Optional<Problem> problem) {
        boolean firstFailure = all.stream()
                .filter(other -> other.verdict() != Verdict.ACCEPTED)
                .findFirst()
                .map(other -> other.equals(test))
                .orElse(all.size() == 1);
        Optional<SubmissionResultView.Evidence> evidence = test.input()
                .map(input -> shown(
                        "case-input-" + all.indexOf(test),
                        test.name(),
                        input,
                        test.expected(),
                        test.actual(),
                        problem));
        return new SubmissionResultView.Case(
                test.name(),
                VerdictBadge.of(test.verdict()),
                firstFailure,
                HumanFormat.micros(test.cpuMicros()),
                evidence,
                sentence(test.message()),
                DisplaySanitizer.of(test.printed()));
    }

    private static SubmissionResultView.Evidence shown(
            String id,
            String title,
            String input,
            Optional<String> expected,
            Optional<String> actual,
            Optional<Problem> problem) {
        Optional<Signature> signature = problem.map(Problem::signature);
        String pictures = problem.map(it -> ExamplePictures.ofResult(it, input, expected, actual))
                .orElse("");
        Optional<String> wanted = expected.map(value -> answer(input, value, signature));
        Optional<String> came = actual.map(value -> DisplaySanitizer.of(answer(input, value, signature)));
        boolean whole = whole(input);
        String inputText = signature.map(s -> InputNotation.showInput(s, input)).orElse(input);
        if (wanted.isPresent() && came.isPresent()) {
            HighlightedDiff.Pair pair = HighlightedDiff.Pair.of(wanted.get(), came.get());
            return new SubmissionResultView.Evidence(
                    id, title, inputText, whole, Optional.of(pair.expected()), Optional.of(pair.actual()), pictures);
        }
        return new SubmissionResultView.Evidence(
                id,
                title,
                inputText,
                whole,
                wanted.map(HighlightedDiff::plain),
                came.map(HighlightedDiff::plain),
                pictures);
    }

    /// Whether the input is complete: truncated JSON doesn't parse.
    private static boolean whole(String json) {
        try {
            JSON.readTree(json);
            return true;
        } catch (JsonProcessingException e) {
            return false;
        }
    }

    /// Formats a judge's message as a sentence.
    private static String sentence(String message) {
        if (message.isBlank()) {
            return "";
        }
        String text = DisplaySanitizer.of(message.strip());
        String end = text.endsWith(".") || text.contains("\n") ? "" : ".";
        return HumanFormat.capitalize(text) + end;
    }

    private static String answer(String input, String value, Optional<Signature> signature) {
        return signature.map(s -> InputNotation.showAnswer(s, input, value)).orElse(value);
    }

    private static String printed(List<CaseResult> cases, Optional<Failure> failure) {
        return cases.stream()
                .filter(test -> failure.map(f -> f.test().equals(test.name())).orElse(true))
                .map(CaseResult::printed)
                .filter(text -> !text.isEmpty())
                .findFirst()
                .map(DisplaySanitizer::of)
                .orElse("");
    }
}
