package onsite.app.exercises.levels;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import onsite.app.platform.html.HighlightedDiff;
import onsite.app.platform.report.ReportBlock;
import onsite.app.platform.report.TerminalWriter;
import onsite.app.platform.text.DisplaySanitizer;
import onsite.catalog.InputNotation;
import onsite.catalog.LimitedJsonParser;
import onsite.exercise.Judgement.Counterexample;
import onsite.exercise.Judgement.Failure;
import onsite.exercise.Signature;
import onsite.exercise.text.HumanFormat;

/// The shortest known sequence of calls that fails, up to its first wrong call.
///
/// @param before the constructor and the calls before the wrong one, with their results. If no call can be blamed, as
///     after an exception, all calls with the results that they should have
/// @param message the judge's; empty if the wrong call says it all
/// @param line where the candidate's code failed, 1-based
public record FailingCalls(
        String title, List<String> before, Optional<WrongCall> wrong, String message, Optional<Integer> line)
        implements ReportBlock.Figure {
    private static final String DIFFERS = "the answer differs from the expected one";
    private static final int PRINTED_LINES_MAX = 70;

    public record WrongCall(String call, HighlightedDiff.Pair results) {}

    public FailingCalls {
        before = List.copyOf(before);
    }

    /// Empty if no test had started.
    static Optional<FailingCalls> of(Signature signature, Failure failure) {
        if (failure.input().isEmpty()) {
            return Optional.empty();
        }
        Optional<Counterexample> smallest = failure.smallest();
        String input =
                smallest.map(Counterexample::input).orElse(failure.input().get());
        String expected =
                smallest.map(Counterexample::expected).or(failure::expected).orElse("");
        JsonNode right = parse(expected);
        JsonNode yours = parse(
                smallest.map(Counterexample::answer).orElse(failure.actual()).orElse(""));
        List<String> calls = InputNotation.showInput(signature, input).lines().toList();
        List<String> answered =
                InputNotation.showAnswer(signature, input, expected).lines().toList();
        boolean whole = calls.size() == right.size() + 1 && answered.size() == calls.size();
        Optional<Integer> index = IntStream.range(0, whole && yours.size() == right.size() ? right.size() : 0)
                .filter(call -> !right.path(call).equals(yours.path(call)))
                .boxed()
                .findFirst();
        String message = failure.firstMessage().replaceFirst("^" + DIFFERS + "(; )?", "");
        return Optional.of(new FailingCalls(
                smallest.isPresent() ? "The shortest failing sequence we found" : "Failing test: " + failure.test(),
                // The constructor is the first line, and has no result.
                index.map(call -> answered.subList(0, call + 1)).orElse(whole ? answered : calls),
                index.map(call -> new WrongCall(
                        calls.get(call + 1),
                        HighlightedDiff.Pair.of(
                                right.path(call).toString(),
                                DisplaySanitizer.of(yours.path(call).toString())))),
                message.isBlank()
                        ? ""
                        : DisplaySanitizer.of(HumanFormat.capitalize(message.strip()))
                                .replaceFirst("\\.?$", "."),
                failure.firstLine()));
    }

    /// The judge cuts off long answers, which are then no longer JSON.
    private static JsonNode parse(String json) {
        return LimitedJsonParser.read(json).orElse(MissingNode.getInstance());
    }

    /// The calls in the notation of the Your input tab.
    public String input() {
        return String.join("\n", before) + wrong.map(it -> "\n" + it.call()).orElse("");
    }

    @Override
    public String template() {
        return "exercises/levels/calls";
    }

    @Override
    public void print(TerminalWriter out) {
        out.paragraph(title);
        out.section(wrong.isPresent() ? "Calls" : "Expected", String.join("\n", before), PRINTED_LINES_MAX);
        wrong.ifPresent(it -> {
            out.section("► Wrong", it.call());
            out.section("Expected", it.results().expected().text());
            out.section("Yours", it.results().actual().text());
        });
        out.paragraph(message);
        line.ifPresent(number -> out.source("", number, 0));
    }
}
