package onsite.kattis;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Parses a test group's grading settings.
final class GradingSettingsParser {
    private static final Set<String> POINTS_KEYS = Set.of("max_score", "score_aggregation", "require_pass", "scoring");

    private GradingSettingsParser() {}

    /// @param inherited from the parent group
    static GradingRule.Flags flags(YamlSettings yaml, GradingRule.Flags inherited) {
        if (yaml.text("grading").orElse("default").equals("custom")) {
            yaml.findings().block(yaml.file(), 0, "grading: custom is not supported: graders/ is not run");
        }
        requireDecision(yaml);
        var mode = new Modes(inherited);
        if (yaml.has("grader_flags")) {
            mode = new Modes(GradingRule.Flags.DEFAULT);
            for (String flag : ProblemMetadata.words(yaml.text("grader_flags").orElse(""))) {
                if (!mode.take(flag)) {
                    yaml.findings().block(yaml.file(), 0, "grader_flags has '" + flag + "', which is not known");
                }
            }
        }
        if (mode.ignoresSample && !yaml.file().equals("data/testdata.yaml")) {
            yaml.findings().fault(yaml.file(), 0, "ignore_sample has an effect in data/testdata.yaml only");
        }
        boolean stops =
                yaml.text("on_reject").map(word -> !word.equals("continue")).orElse(inherited.stopsAtFailure());
        return new GradingRule.Flags(
                stops,
                mode.verdict,
                mode.score,
                mode.ignoresSample,
                mode.anyAccepted,
                yaml.number("accept_score", -1e12, inherited.acceptScore()),
                yaml.number("reject_score", -1e12, inherited.rejectScore()),
                range(yaml, inherited));
    }

    private static void requireDecision(YamlSettings yaml) {
        String word = yaml.text("on_reject").orElse("break");
        if (!word.equals("break") && !word.equals("continue")) {
            yaml.findings().block(yaml.file(), 0, "on_reject is '" + word + "': write break or continue");
        }
    }

    /// A group without its own settings file inherits its parent's range.
    private static GradingRule.Range range(YamlSettings yaml, GradingRule.Flags inherited) {
        if (!yaml.has("range")) {
            return yaml.values().isEmpty() ? inherited.range() : GradingRule.Range.ANY;
        }
        List<Double> bounds = ProblemMetadata.words(yaml.text("range").orElse("")).stream()
                .flatMap(word -> bound(word).stream())
                .toList();
        if (bounds.size() != 2 || bounds.getFirst() > bounds.getLast()) {
            yaml.block("range", "range must be two numbers, the least and the greatest score");
            return GradingRule.Range.ANY;
        }
        return new GradingRule.Range(bounds.getFirst(), bounds.getLast());
    }

    private static Optional<Double> bound(String word) {
        return switch (word) {
            case "inf", "+inf" -> Optional.of(Double.POSITIVE_INFINITY);
            case "-inf" -> Optional.of(Double.NEGATIVE_INFINITY);
            default -> DecimalNumbers.parse(word);
        };
    }

    private static final class Modes {
        private GradingRule.VerdictMode verdict;
        private GradingRule.ScoreMode score;
        private boolean ignoresSample;
        private boolean anyAccepted;

        Modes(GradingRule.Flags from) {
            verdict = from.verdict();
            score = from.score();
            ignoresSample = false; // for the outermost group only
            anyAccepted = from.anyAccepted();
        }

        boolean take(String flag) {
            switch (flag) {
                case "worst_error" -> verdict = GradingRule.VerdictMode.WORST_ERROR;
                case "first_error" -> verdict = GradingRule.VerdictMode.FIRST_ERROR;
                case "always_accept" -> verdict = GradingRule.VerdictMode.ALWAYS_ACCEPT;
                case "sum" -> score = GradingRule.ScoreMode.SUM;
                case "avg" -> score = GradingRule.ScoreMode.AVERAGE;
                case "min" -> score = GradingRule.ScoreMode.MIN;
                case "max" -> score = GradingRule.ScoreMode.MAX;
                case "ignore_sample" -> ignoresSample = true;
                case "accept_if_any_accepted" -> anyAccepted = true;
                default -> {
                    return false;
                }
            }
            return true;
        }
    }

    /// For the samples, and for problems without scores.
    static GradingRule.Points unscored(YamlSettings yaml, String why) {
        yaml.values().forEach((key, value) -> {
            if (POINTS_KEYS.contains(key)) {
                yaml.findings().fault(value, yaml.file(), key + " has no effect here: " + why);
            }
        });
        return GradingRule.Points.NONE;
    }

    /// Parses the stated settings. Per-test and unstated maximums are resolved later.
    ///
    /// @param secret whether this is the group `secret` itself
    static GradingRule.Points points(YamlSettings yaml, FormatVersion format, boolean secret) {
        boolean draft = format == FormatVersion.DRAFT_2023_07;
        YamlSettings from = draft ? yaml.mapping("scoring") : yaml;
        String word = from.text(draft ? "aggregation" : "score_aggregation").orElse(secret ? "sum" : "pass-fail");
        GradingRule.Aggregation aggregation = switch (word) {
            case "pass-fail" -> GradingRule.Aggregation.PASS_FAIL;
            case "min" -> GradingRule.Aggregation.MIN;
            case "sum" -> GradingRule.Aggregation.SUM;
            default -> {
                yaml.findings()
                        .block(yaml.file(), 0, "'" + word + "' is not an aggregation: write pass-fail, sum or min");
                yield GradingRule.Aggregation.SUM;
            }
        };
        List<String> requires = from.texts("require_pass");
        double max = maxScore(from, draft ? "score" : "max_score", secret);
        return new GradingRule.Points(aggregation, max, Double.NaN, requires);
    }

    /// NaN if none is given, so that the parent group decides.
    private static double maxScore(YamlSettings yaml, String key, boolean secret) {
        Optional<String> text = yaml.text(key);
        if (text.isEmpty()) {
            return secret ? 100 : Double.NaN;
        }
        return text.get().equals("unbounded") ? Double.POSITIVE_INFINITY : yaml.number(key, 0, 0);
    }
}
