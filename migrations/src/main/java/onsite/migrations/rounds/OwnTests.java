package onsite.migrations.rounds;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.catalog.InputNotation;
import onsite.exercise.AnswerCheckerType;
import onsite.exercise.Problem;
import onsite.exercise.Verdict;
import onsite.migrations.json.Journal;
import onsite.migrations.rounds.CodingEvidence.Tested;
import onsite.migrations.rounds.OldItem.OwnTest;

/// Checks the tests that a candidate wrote for a coding problem.
record OwnTests(Problem problem, OldItem item, Journal journal) {
    private static final Pattern VALUE = Pattern.compile("-?\\d+(?:\\.\\d+)?|[\\p{L}\\p{N}]+|[^\\s\\[\\],;\"']");
    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}]+");
    private static final int TRACE_WORDS_MIN = 6;
    private static final MathContext ROUGHLY = new MathContext(3);

    Tested beforeSubmitting() {
        int submitted = item.submissions.isEmpty()
                ? Integer.MAX_VALUE
                : item.submissions.getFirst().seq();
        return item.tests.stream()
                .filter(test -> test.seq() < submitted)
                .filter(this::countsForItsInput)
                .map(test -> of(test, item.isTraced() ? Integer.MAX_VALUE : submitted))
                .max(Tested::compareTo)
                .orElse(Tested.NONE);
    }

    private boolean countsForItsInput(OwnTest test) {
        List<OwnTest> same = item.tests.stream()
                .filter(each -> each.input().equals(test.input()))
                .filter(each -> item.submissions.stream().allMatch(sent -> each.seq() < sent.seq()))
                .toList();
        return test.equals(item.isTraced() ? same.getLast() : same.getFirst());
    }

    Tested of(OwnTest test, int until) {
        if (problem.examples().stream().anyMatch(each -> each.input().equals(test.input()))) {
            return Tested.EXAMPLE;
        }
        if (item.isTraced() && !isTrace(test.trace())) {
            return Tested.NOT_TRACED;
        }
        List<JsonNode> results = item.runs.stream()
                .filter(run -> run.seq() <= until)
                .flatMap(run -> OldVerdict.of(journal, run.id()).stream())
                .flatMap(OldVerdict::cases)
                .filter(each -> test.input().equals(each.path("input").textValue()))
                .filter(each -> each.hasNonNull("expected"))
                .toList();
        if (results.isEmpty()) {
            return Tested.NOT_RUN;
        }
        boolean right = results.stream()
                .flatMap(this::rightAnswers)
                .anyMatch(answer -> values(answer).equals(values(test.expected())));
        return right ? Tested.RIGHT : Tested.WRONG;
    }

    static boolean isTrace(String text) {
        return WORD.matcher(text).results().count() >= TRACE_WORDS_MIN;
    }

    private Stream<String> rightAnswers(JsonNode result) {
        Optional<String> accepted = OldVerdict.verdict(result) == Verdict.ACCEPTED
                ? Optional.ofNullable(result.path("actual").textValue())
                : Optional.empty();
        return Stream.concat(Stream.of(result.path("expected").asText()), accepted.stream())
                .flatMap(answer -> Stream.of(
                        answer,
                        InputNotation.showAnswer(
                                problem.signature(), result.path("input").asText(), answer)));
    }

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
