package onsite.app;

import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import onsite.listening.questions.Clue;
import onsite.listening.questions.Decision;
import onsite.listening.questions.TypedQuestion;
import onsite.listening.questions.Understanding;
import onsite.listening.questions.Weights;

/// Fits the weights of the clues to the questions in [Asked#SEEN], prints them for `weights.txt`,
/// and shows how they do with the held-out questions. To run it, see bench/results/listening.md.
final class Fitting {
    private static final int STEPS = 1_500;

    /// Keeps weights small that the questions say little about.
    private static final double SHRINKING = 0.02;

    private record Example(Asked asked, Map<Integer, Map<Clue, Double>> clues) {}

    private Fitting() {}

    public static void main(String[] args) {
        var understanding = new Understanding(TestModels.models());
        Weights weights = fit(examples(understanding, Asked.SEEN));
        for (Clue clue : Clue.values()) {
            System.out.printf(Locale.ROOT, "%s: %.2f%n", clue, weights.byClue().get(clue));
        }
        for (String file : Asked.HELD_OUT) {
            Tally both = new Tally();
            Tally words = new Tally();
            for (Example each : examples(understanding, List.of(file))) {
                Asked asked = each.asked();
                both.add(asked, Decision.of(asked.words(), asked.questions(), weights.chances(each.clues())));
                words.add(asked, TypedQuestion.meant(asked.words(), asked.questions()));
            }
            System.out.printf("# %s%n#   words: %s%n#   both:  %s%n", file, words, both);
        }
    }

    private static List<Example> examples(Understanding understanding, List<String> files) {
        return Asked.read(TestContent.all(), files).stream()
                .map(asked -> new Example(
                        asked,
                        understanding.clues(asked.words(), asked.questions()).orElse(Map.of())))
                .toList();
    }

    /// Makes the right answers as likely as possible, by gradient ascent with momentum.
    private static Weights fit(List<Example> examples) {
        Map<Clue, Double> weights = new EnumMap<>(Clue.class);
        Map<Clue, Double> speed = new EnumMap<>(Clue.class);
        for (int step = 0; step < STEPS; step++) {
            Map<Clue, Double> slope = new EnumMap<>(Clue.class);
            var now = new Weights(weights);
            examples.forEach(example -> addSlope(now, example, slope));
            weights.forEach((clue, weight) -> slope.merge(clue, -SHRINKING * weight, Double::sum));
            speed.replaceAll((_, each) -> 0.97 * each);
            slope.forEach((clue, each) -> speed.merge(clue, 0.3 * each / examples.size(), Double::sum));
            speed.forEach((clue, each) -> weights.merge(clue, each, Double::sum));
        }
        return new Weights(weights);
    }

    private static void addSlope(Weights weights, Example example, Map<Clue, Double> slope) {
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
