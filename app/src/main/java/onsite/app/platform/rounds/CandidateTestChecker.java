package onsite.app.platform.rounds;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.app.platform.rounds.RoundExerciseState.OwnTest;
import onsite.app.platform.store.SubmissionId;
import onsite.catalog.InputNotation;
import onsite.coach.mock.CodingEvidence.Tested;
import onsite.exercise.AnswerCheckerType;
import onsite.exercise.Judgement;
import onsite.exercise.Judgement.CaseResult;
import onsite.exercise.Problem;
import onsite.exercise.Verdict;

/// Checks the expected answers of the candidate's own tests against the reference solution's, which every test run
/// records.
public record CandidateTestChecker(
        Problem problem, RoundExerciseState item, Function<SubmissionId, Optional<Judgement>> judged) {
    private static final Pattern VALUE = Pattern.compile("-?\\d+(?:\\.\\d+)?|[\\p{L}\\p{N}]+|[^\\s\\[\\],;\"']");
    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}]+");
    private static final int TRACE_WORDS_MIN = 6;
    private static final MathContext ROUGHLY = new MathContext(3);

    /// @param until only runs up to the event with this number count
    public Tested of(OwnTest test, int until) {
        if (problem.examples().stream().anyMatch(each -> each.input().equals(test.input()))) {
            return Tested.EXAMPLE;
        }
        if (item.plan().traced() && !isTrace(test.trace())) {
            return Tested.NOT_TRACED;
        }
        List<CaseResult> results = item.runs().stream()
                .filter(run -> run.seq() <= until)
                .flatMap(run -> judged.apply(run.id()).stream())
                .flatMap(judgement -> judgement.cases().stream())
                .filter(each -> each.input().filter(test.input()::equals).isPresent())
                .filter(each -> each.expected().isPresent())
                .toList();
        if (results.isEmpty()) {
            return Tested.NOT_RUN;
        }
        boolean right = results.stream()
                .flatMap(this::rightAnswers)
                .anyMatch(answer -> values(answer).equals(values(test.expected())));
        return right ? Tested.RIGHT : Tested.WRONG;
    }

    /// Whether a text is long enough to follow some values through some steps. Nothing here can tell if it's right.
    public static boolean isTrace(String text) {
        return WORD.matcher(text).results().count() >= TRACE_WORDS_MIN;
    }

    /// The reference answer, plus the candidate's output if it was accepted, because several answers may be valid.
    private Stream<String> rightAnswers(CaseResult result) {
        Optional<String> accepted = result.verdict() == Verdict.ACCEPTED ? result.actual() : Optional.empty();
        return Stream.concat(result.expected().stream(), accepted.stream())
                .flatMap(answer -> Stream.of(
                        answer,
                        InputNotation.showAnswer(
                                problem.signature(), result.input().orElse(""), answer)));
    }

    /// Normalizes an answer to its values, ignoring brackets, quotes and spaces.
    private List<String> values(String answer) {
        Stream<String> values = VALUE.matcher(answer.toLowerCase(Locale.ROOT))
                .results()
                .map(MatchResult::group)
                .filter(value -> !value.equals("null") && !value.equals("none"))
                .map(value -> value.matches("-?\\d+\\.\\d+") ? rounded(value) : value);
        return (problem.checker() instanceof AnswerCheckerType.Unordered ? values.sorted() : values).toList();
    }

    private static String rounded(String decimal) {
        BigDecimal number = new BigDecimal(decimal).stripTrailingZeros();
        return (number.scale() > 0 ? number.round(ROUGHLY).stripTrailingZeros() : number).toPlainString();
    }
}
