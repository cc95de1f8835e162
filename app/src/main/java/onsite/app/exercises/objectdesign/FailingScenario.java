package onsite.app.exercises.objectdesign;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import onsite.app.platform.html.HighlightedDiff;
import onsite.app.platform.report.ReportBlock;
import onsite.app.platform.report.TerminalWriter;
import onsite.app.platform.text.Json;
import onsite.exercise.Judgement.Failure;
import onsite.exercise.Verdict;

/// The shortest failing scenario of an object design.
///
/// @param sentence a one-line summary
/// @param caveat why the scenario alone may not show the bug; usually empty
/// @param name empty for a random scenario
/// @param setup describes the initial state
/// @param steps those that succeeded
/// @param place where the code crashed, if it did
public record FailingScenario(
        String sentence,
        String caveat,
        String name,
        String setup,
        List<String> steps,
        HighlightedDiff expected,
        HighlightedDiff actual,
        Optional<CrashLocation> place)
        implements ReportBlock.Figure {
    private static final int STEPS_MAX = 40;
    private static final Pattern TIME = Pattern.compile("^([Dd]ay \\d+ )?(\\d\\d:\\d\\d )?");

    public FailingScenario {
        steps = List.copyOf(steps);
    }

    /// Parses the failure that [StageGrader] wrote. Empty if the code never ran.
    static Optional<FailingScenario> of(Failure failure, Verdict verdict) {
        if (failure.input().isEmpty()) {
            return Optional.empty();
        }
        List<String> input = new ArrayList<>();
        read(failure.input().get()).forEach(each -> input.add(each.asText()));
        String expected = read(failure.expected().orElse("\"\"")).asText();
        String[] message = failure.message().split("\n", 2);
        HighlightedDiff.Pair pair = verdict == Verdict.WRONG_ANSWER
                ? HighlightedDiff.Pair.of(expected, actual(failure))
                : new HighlightedDiff.Pair(HighlightedDiff.plain(expected), HighlightedDiff.plain(actual(failure)));
        return Optional.of(new FailingScenario(
                message[0],
                message.length > 1 ? message[1] : "",
                failure.test(),
                input.getFirst(),
                input.subList(1, input.size()),
                pair.expected(),
                pair.actual(),
                verdict == Verdict.RUN_TIME_ERROR ? CrashLocation.in(actual(failure)) : Optional.empty()));
    }

    @Override
    public String template() {
        return "exercises/objectdesign/scenario";
    }

    @Override
    public void print(TerminalWriter out) {
        out.paragraph(sentence);
        out.paragraph(caveat);
        out.gap();
        out.section("Scenario", name);
        out.section("Setup", setup);
        out.section("Steps", String.join("\n", steps), STEPS_MAX);
        out.section("Expected", expected.text());
        out.section("Actual", actual.text());
        place.ifPresent(crash -> out.source(crash.file(), crash.line(), 0));
    }

    private static String actual(Failure failure) {
        return read(failure.actual().orElse("\"\"")).asText();
    }

    /// A short description of the failure, such as `Van C is refused`.
    static String inShort(Failure failure) {
        return TIME.matcher(actual(failure)).replaceFirst("");
    }

    private static JsonNode read(String json) {
        try {
            return Json.MAPPER.readTree(json);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("not written by StageGrader: " + json, e);
        }
    }
}
