package onsite.app;

import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import onsite.localmodels.questions.FeatureWeights;
import onsite.localmodels.questions.KeywordMatcher;
import onsite.localmodels.questions.MatchDecision;
import onsite.localmodels.questions.MatchFeature;
import onsite.localmodels.questions.QuestionMatcher;

/// Fits the weights of the clues to the questions in [Asked#SEEN], prints them for `weights.txt`,
/// and shows how they and the current ones do with the held-out questions.
/// To run it, see bench/results/listening.md.
final class Fitting {
    private static final int STEPS = 1_500;

    /// Keeps weights small that the questions say little about.
    private static final double SHRINKING = 0.02;

    private record Example(Asked asked, Map<Integer, Map<MatchFeature, Double>> clues) {}

    private Fitting() {}

    public static void main(String[] args) {
        var questionMatcher = new QuestionMatcher(TestModels.models());
        FeatureWeights weights = fit(examples(questionMatcher, Asked.SEEN));
        for (MatchFeature clue : MatchFeature.values()) {
            System.out.printf(Locale.ROOT, "%s: %.2f%n", clue, weights.byClue().get(clue));
        }
        for (String file : Asked.HELD_OUT) {
            Tally both = new Tally();
            Tally current = new Tally();
            Tally words = new Tally();
            for (Example each : examples(questionMatcher, List.of(file))) {
                Asked asked = each.asked();
                both.add(asked, MatchDecision.of(asked.words(), asked.questions(), weights.chances(each.clues())));
                Map<Integer, Double> chances = FeatureWeights.FITTED.chances(each.clues());
                current.add(asked, MatchDecision.of(asked.words(), asked.questions(), chances));
                words.add(asked, KeywordMatcher.match(asked.words(), asked.questions()));
            }
            System.out.printf("# %s%n#   words:   %s%n#   current: %s%n#   refit:   %s%n", file, words, current, both);
        }
    }

    private static List<Example> examples(QuestionMatcher questionMatcher, List<String> files) {
        return Asked.read(TestContent.all(), files).stream()
                .map(asked -> new Example(
                        asked,
                        questionMatcher.clues(asked.words(), asked.questions()).orElse(Map.of())))
                .toList();
    }

    /// Makes the right answers as likely as possible, by gradient ascent with momentum.
    private static FeatureWeights fit(List<Example> examples) {
        Map<MatchFeature, Double> weights = new EnumMap<>(MatchFeature.class);
        Map<MatchFeature, Double> speed = new EnumMap<>(MatchFeature.class);
        for (int step = 0; step < STEPS; step++) {
            Map<MatchFeature, Double> slope = new EnumMap<>(MatchFeature.class);
            var now = new FeatureWeights(weights);
            examples.forEach(example -> addSlope(now, example, slope));
            weights.forEach((clue, weight) -> slope.merge(clue, -SHRINKING * weight, Double::sum));
            speed.replaceAll((_, each) -> 0.97 * each);
            slope.forEach((clue, each) -> speed.merge(clue, 0.3 * each / examples.size(), Double::sum));
            speed.forEach((clue, each) -> weights.merge(clue, each, Double::sum));
        }
        return new FeatureWeights(weights);
    }

    private static void addSlope(FeatureWeights weights, Example example, Map<MatchFeature, Double> slope) {
        Map<Integer, Double> chances = weights.chances(example.clues());
        double right = example.asked().right().stream()
                .mapToDouble(number -> chances.getOrDefault(number, 0.0))
                .sum();
        chances.forEach((number, chance) -> {
            double wanted = example.asked().right().contains(number) ? chance / right : 0;
            Objects.requireNonNull(example.clues().get(number))
                    .forEach((clue, size) -> slope.merge(clue, (wanted - chance) * size, Double::sum));
        });
    }
}
