package onsite.listening.questions;

import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;

/// Turns clues into chances.
///
/// An option's points are the weighted sum of its clues, and it's as likely as e^points. "None of
/// these" has 0 points. This is a conditional logit model (McFadden, 1974).
public record Weights(Map<Clue, Double> byClue) {
    static final Weights FITTED = new Weights(Lists.read("weights.txt").stream()
            .collect(Collectors.toMap(line -> Clue.valueOf(line.getKey()), line -> Double.valueOf(line.getValue()))));

    public Weights {
        byClue = Map.copyOf(byClue);
    }

    /// By the number of each option. What's missing to 1 is the chance that none of them is meant.
    public Map<Integer, Double> chances(Map<Integer, Map<Clue, Double>> clues) {
        Map<Integer, Double> chances = new HashMap<>();
        clues.forEach((number, each) -> chances.put(number, Math.exp(points(each))));
        double total =
                1 + chances.values().stream().mapToDouble(weight -> weight).sum();
        chances.replaceAll((_, weight) -> weight / total);
        return chances;
    }

    private double points(Map<Clue, Double> clues) {
        double points = 0;
        for (Map.Entry<Clue, Double> clue : clues.entrySet()) {
            points += clue.getValue() * byClue.getOrDefault(clue.getKey(), 0.0);
        }
        return points;
    }
}
