package onsite.localmodels.questions;

import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;

/// Turns features into match probabilities.
///
/// An option's score is the weighted sum of its features, and its probability is proportional to e^score. "None of
/// these" scores 0. This is a conditional logit model (McFadden, 1974).
public record FeatureWeights(Map<MatchFeature, Double> byClue) {
    public static final FeatureWeights FITTED = new FeatureWeights(WordListReader.read("weights.txt").stream()
            .collect(Collectors.toMap(
                    line -> MatchFeature.valueOf(line.getKey()), line -> Double.valueOf(line.getValue()))));

    public FeatureWeights {
        byClue = Map.copyOf(byClue);
    }

    /// The probability of each option, by its number. The remainder is the probability of none.
    public Map<Integer, Double> chances(Map<Integer, Map<MatchFeature, Double>> clues) {
        Map<Integer, Double> chances = new HashMap<>();
        clues.forEach((number, each) -> chances.put(number, Math.exp(points(each))));
        double total =
                1 + chances.values().stream().mapToDouble(weight -> weight).sum();
        chances.replaceAll((_, weight) -> weight / total);
        return chances;
    }

    private double points(Map<MatchFeature, Double> clues) {
        double points = 0;
        for (Map.Entry<MatchFeature, Double> clue : clues.entrySet()) {
            points += clue.getValue() * byClue.getOrDefault(clue.getKey(), 0.0);
        }
        return points;
    }
}
