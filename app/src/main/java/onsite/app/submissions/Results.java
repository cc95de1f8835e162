package onsite.app.submissions;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.time.Clock;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import onsite.app.practice.Exercises;
import onsite.app.practice.MessageView;
import onsite.app.practice.NextStep;
import onsite.app.store.StoredSubmission;
import onsite.app.store.SubmissionId;
import onsite.app.text.Legible;
import onsite.app.text.Words;
import onsite.app.web.Marked;
import onsite.app.web.Moment;
import onsite.catalog.Notation;
import onsite.exercise.ExerciseId;
import onsite.exercise.Judgement;
import onsite.exercise.Judgement.CaseResult;
import onsite.exercise.Judgement.Failure;
import onsite.exercise.Judgement.FollowUp;
import onsite.exercise.Judgement.MeasuredComplexity;
import onsite.exercise.Language;
import onsite.exercise.Problem;
import onsite.exercise.Scope;
import onsite.exercise.Signature;
import onsite.exercise.Slug;
import onsite.exercise.Verdict;

/// Builds the [ResultView] of a stored submission.
public final class Results {
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    private final Clock clock;
    private final ZoneId zone;
    private final Predicate<SubmissionId> awaited;
    private final Optional<Function<ExerciseId, Optional<NextStep>>> next;
    private final Function<Slug, List<Problem>> variations;

    /// @param awaited whether a submission without a verdict is going to get one
    public Results(Clock clock, ZoneId zone, Predicate<SubmissionId> awaited) {
        this(clock, zone, awaited, Optional.empty(), _ -> List.of());
    }

    private Results(
            Clock clock,
            ZoneId zone,
            Predicate<SubmissionId> awaited,
            Optional<Function<ExerciseId, Optional<NextStep>>> next,
            Function<Slug, List<Problem>> variations) {
        this.clock = clock;
        this.zone = zone;
        this.awaited = awaited;
        this.next = next;
        this.variations = variations;
    }

    /// A copy for practice outside mock rounds, which adds hints and the next step.
    ///
    /// @param variations looks up a solved problem's follow-ups
    public Results with(Function<ExerciseId, Optional<NextStep>> next, Function<Slug, List<Problem>> variations) {
        return new Results(clock, zone, awaited, Optional.of(next), variations);
    }

    /// @param problem empty when it is no longer in the catalog; values are then shown as stored
    public ResultView view(StoredSubmission stored, Optional<Problem> problem) {
        Optional<Signature> signature = problem.map(Problem::signature);
        Optional<Judgement> judged = stored.judgement();
        boolean all = stored.scope() instanceof Scope.All;
        List<CaseResult> cases = judged.map(Judgement::cases).orElse(List.of());
        Optional<Failure> failure = judged.flatMap(Judgement::failure)
                .or(() -> judged.flatMap(Judgement::followUp).flatMap(FollowUp::failure));
        Language language = stored.submission().language();
        return new ResultView(
                stored.id().text(),
                scope(stored.scope()),
                language.id(),
                judged.map(VerdictSign::of),
                judged.isEmpty() && awaited.test(stored.id()),
                stored.judged()
                        .filter(each -> !each.explained())
                        .map(each -> explaining(each.judgement()))
                        .orElse(""),
                judged.map(judgement -> Gist.of(judgement, stored.scope())).orElse(""),
                judged.filter(Gist::isRejectedOrSlow).isPresent(),
                judged.map(judgement -> facts(judgement, stored.scope())).orElse(List.of()),
                failure.map(Failure::firstMessage).map(Results::sentence).orElse(""),
                failure.flatMap(Failure::firstLine),
                judged.map(MessageView::of).orElse(List.of()),
                all ? failure.map(f -> evidence(f, signature)).orElse(List.of()) : List.of(),
                all
                        ? List.of()
                        : cases.stream()
                                .map(c -> sampleCase(c, cases, signature))
                                .toList(),
                all ? StatementView.of(stored) : Optional.empty(),
                judged.flatMap(Judgement::complexity)
                        .filter(complexity -> !complexity.points().isEmpty())
                        .map(GrowthChart::of),
                judged.flatMap(Judgement::complexity)
                        .flatMap(MeasuredComplexity::memory)
                        .map(GrowthChart::of),
                all ? cases : List.of(),
                all ? printed(cases, failure) : "",
                stored.judged()
                        .filter(each -> all && each.explained())
                        .filter(each -> each.judgement().verdict() == Verdict.ACCEPTED)
                        .flatMap(_ -> next(stored.submission().exercise())),
                problem.filter(_ -> all
                                && judged.filter(it -> it.verdict() == Verdict.ACCEPTED)
                                        .isPresent())
                        .map(solved -> variations.apply(solved.slug()))
                        .orElse(List.of()),
                next.map(_ -> Exercises.address(stored.submission().exercise())).orElse(""),
                next.isPresent() && problem.isPresent());
    }

    /// The recommendation after an exercise; empty in mock rounds.
    public Optional<NextStep> next(ExerciseId done) {
        return next.flatMap(after -> after.apply(done));
    }

    public VerdictSign sign(StoredSubmission stored) {
        return stored.judgement()
                .map(VerdictSign::of)
                .orElseGet(() -> awaited.test(stored.id()) ? VerdictSign.WAITING : VerdictSign.NOT_JUDGED);
    }

    public Moment moment(StoredSubmission stored) {
        return Moment.of(stored.at(), clock.instant(), zone);
    }

    public Moment moment(java.time.Instant at) {
        return Moment.of(at, clock.instant(), zone);
    }

    private static String explaining(Judgement judgement) {
        if (judgement.followUp().filter(asked -> !asked.slow()).isPresent()) {
            return "Looking into the follow-up…";
        }
        return switch (judgement.verdict()) {
            case WRONG_ANSWER, RUN_TIME_ERROR -> "Finding the smallest input that fails…";
            case ACCEPTED -> "Measuring how time and memory grow…";
            case TIME_LIMIT_EXCEEDED, MEMORY_LIMIT_EXCEEDED, OUTPUT_LIMIT_EXCEEDED, COMPILE_ERROR, JUDGE_ERROR ->
                "Measuring how the time grows…";
        };
    }

    private static String scope(Scope scope) {
        return switch (scope) {
            case Scope.All all -> "all";
            case Scope.Samples samples -> "samples";
            case Scope.Custom custom -> "custom";
        };
    }

    private static List<ResultView.Fact> facts(Judgement judgement, Scope scope) {
        List<ResultView.Fact> facts = new ArrayList<>();
        if (judgement.testsTotal() > 0) {
            facts.add(new ResultView.Fact(
                    scope instanceof Scope.Custom ? "Inputs passed" : "Tests passed",
                    judgement.testsPassed() + " of " + judgement.testsTotal()));
        }
        if (!judgement.cases().isEmpty()) {
            long slowest = judgement.cases().stream()
                    .mapToLong(CaseResult::cpuMicros)
                    .max()
                    .orElse(0);
            facts.add(new ResultView.Fact("Slowest test", Words.micros(slowest)));
        }
        if (judgement.memoryBytesMax() > 0) {
            String bytes = Words.bytes(judgement.memoryBytesMax());
            facts.add(new ResultView.Fact("Process memory", bytes));
        }
        return facts;
    }

    private static List<ResultView.Evidence> evidence(Failure failure, Optional<Signature> signature) {
        List<ResultView.Evidence> evidence = new ArrayList<>();
        failure.smallest()
                .ifPresent(smallest -> evidence.add(shown(
                        "smallest-input",
                        "Smallest failing input",
                        smallest.input(),
                        Optional.of(smallest.expected()),
                        smallest.answer(),
                        signature)));
        failure.input()
                .ifPresent(input -> evidence.add(shown(
                        "failing-input",
                        failure.test().isEmpty() ? "Failing test" : "Failing test: " + failure.test(),
                        input,
                        failure.expected(),
                        failure.actual(),
                        signature)));
        return evidence;
    }

    private static ResultView.Case sampleCase(CaseResult test, List<CaseResult> all, Optional<Signature> signature) {
        boolean firstFailure = all.stream()
                .filter(other -> other.verdict() != Verdict.ACCEPTED)
                .findFirst()
                .map(other -> other.equals(test))
                .orElse(all.size() == 1);
        return new ResultView.Case(
                test.name(),
                VerdictSign.of(test.verdict()),
                firstFailure,
                Words.micros(test.cpuMicros()),
                test.input()
                        .map(input -> shown(
                                "case-input-" + all.indexOf(test),
                                test.name(),
                                input,
                                test.expected(),
                                test.actual(),
                                signature)),
                sentence(test.message()),
                Legible.of(test.printed()));
    }

    private static ResultView.Evidence shown(
            String id,
            String title,
            String input,
            Optional<String> expected,
            Optional<String> actual,
            Optional<Signature> signature) {
        Optional<String> wanted = expected.map(value -> answer(input, value, signature));
        Optional<String> came = actual.map(value -> Legible.of(answer(input, value, signature)));
        boolean whole = whole(input);
        String inputText = signature.map(s -> Notation.showInput(s, input)).orElse(input);
        if (wanted.isPresent() && came.isPresent()) {
            Marked.Pair pair = Marked.Pair.of(wanted.get(), came.get());
            return new ResultView.Evidence(
                    id, title, inputText, whole, Optional.of(pair.expected()), Optional.of(pair.actual()));
        }
        return new ResultView.Evidence(id, title, inputText, whole, wanted.map(Marked::plain), came.map(Marked::plain));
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
        String text = Legible.of(message.strip());
        String end = text.endsWith(".") || text.contains("\n") ? "" : ".";
        return Words.capital(text) + end;
    }

    private static String answer(String input, String value, Optional<Signature> signature) {
        return signature.map(s -> Notation.showAnswer(s, input, value)).orElse(value);
    }

    private static String printed(List<CaseResult> cases, Optional<Failure> failure) {
        return cases.stream()
                .filter(test -> failure.map(f -> f.test().equals(test.name())).orElse(true))
                .map(CaseResult::printed)
                .filter(text -> !text.isEmpty())
                .findFirst()
                .map(Legible::of)
                .orElse("");
    }
}
