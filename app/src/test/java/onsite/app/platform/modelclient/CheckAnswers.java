package onsite.app.platform.modelclient;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.debrief.GradingCheck;

/// A scripted model's answers to the [GradingCheck], whether it comes alone or inside a debrief's request.
public final class CheckAnswers {
    private static final String HEADING = "## Short rounds to grade";
    private static final List<Sample> SAMPLES = load();

    private record Sample(String grade, String text) {}

    private CheckAnswers() {}

    /// Whether the request is the check and nothing else.
    public static boolean isCheck(String request) {
        return request.startsWith(HEADING);
    }

    /// The `Check:` line that passes; empty if the request has no check.
    public static String correct(String request) {
        if (!request.contains(HEADING)) {
            return "";
        }
        return SAMPLES.stream()
                .sorted(Comparator.comparingInt(sample -> request.lastIndexOf(sample.text())))
                .map(Sample::grade)
                .collect(Collectors.joining(", ", "Check: ", ""));
    }

    /// The `Check:` line of a model that flatters everybody; empty if the request has no check.
    public static String alwaysYes(String request) {
        return correct(request).replace("no", "yes");
    }

    private static List<Sample> load() {
        try (InputStream in = Objects.requireNonNull(GradingCheck.class.getResourceAsStream("check.md"))) {
            return Stream.of(new String(in.readAllBytes(), StandardCharsets.UTF_8).split("(?m)^# "))
                    .skip(1)
                    .map(text -> new Sample(
                            text.substring(0, text.indexOf(':')),
                            text.substring(text.indexOf('\n')).strip()))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
