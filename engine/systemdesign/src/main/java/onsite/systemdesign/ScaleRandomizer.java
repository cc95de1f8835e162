package onsite.systemdesign;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.exercise.interview.Level;

/// Randomizes an interview's scale, so that the last debrief doesn't give away the answer.
public final class ScaleRandomizer {
    static final String BUDGET = "budget";

    /// Multipliers for a level's base numbers.
    private static final List<Double> FACTORS =
            List.of(0.2, 0.25, 0.3, 0.4, 0.5, 0.6, 0.8, 1.0, 1.2, 1.5, 2.0, 2.5, 3.0);

    /// A staff interview already has about as many users as any real system.
    private static final double STAFF_FACTOR_MAX = 1.5;

    /// The minimum load ratio to the previous interview: 3, with room for rounding.
    private static final double APART = 2.99;

    /// The budget, as a multiple of what the reference design costs.
    private static final double ROOM = 1.75;

    private ScaleRandomizer() {}

    /// Picks a scale, deterministically for a seed.
    ///
    /// @param last the scale of the candidate's last interview about this system; the new load is at least three
    ///     times as large, or at most a third
    public static ScaleParameters draw(
            DesignInterview interview, Level level, Optional<ScaleParameters> last, long seed) {
        List<ScaleParameters> all = unpriced(interview, level, interview.fullScale(level));
        double old = last.map(interview::load).orElse(Double.POSITIVE_INFINITY);
        List<ScaleParameters> fresh = all.stream()
                .filter(each -> {
                    double load = interview.load(each);
                    return Math.max(load / old, old / load) >= APART;
                })
                .toList();
        List<ScaleParameters> possible = fresh.isEmpty() ? all : fresh;
        return priced(interview, possible.get(new SplittableRandom(seed).nextInt(possible.size())));
    }

    /// Every scale that an interview of this level can have, the smallest first.
    public static List<ScaleParameters> all(DesignInterview interview, Level level) {
        return unpriced(interview, level, interview.fullScale(level)).stream()
                .map(each -> priced(interview, each))
                .toList();
    }

    /// Every scale that a sample design can be written for, the smallest first.
    static List<ScaleParameters> ofSamples(DesignInterview interview) {
        return unpriced(interview, Level.SENIOR, interview.scale(Level.SENIOR)).stream()
                .map(each -> priced(interview, each))
                .toList();
    }

    private static List<ScaleParameters> unpriced(DesignInterview interview, Level level, ScaleParameters base) {
        return FACTORS.stream()
                .filter(factor -> level != Level.STAFF || factor <= STAFF_FACTOR_MAX)
                .map(factor -> {
                    var values = new HashMap<>(base.values());
                    for (String name : interview.varies()) {
                        values.computeIfPresent(name, (_, value) -> Math.rint(value * factor));
                    }
                    return new ScaleParameters(values);
                })
                .toList();
    }

    private static ScaleParameters priced(DesignInterview interview, ScaleParameters scale) {
        double cost = ROOM * ReferenceDesign.of(interview, scale).drawing().cost();
        double step = cost < 10_000 ? 500 : Math.pow(10, Math.floor(Math.log10(cost)) - 1);
        return scale.with(Map.of(BUDGET, step * Math.ceil(cost / step)));
    }

    /// Serializes a scale: `budget=5000 links=3000000`.
    public static String text(ScaleParameters scale) {
        return new TreeMap<>(scale.values())
                .entrySet().stream()
                        .map(each -> each.getKey()
                                + "="
                                + BigDecimal.valueOf(each.getValue())
                                        .stripTrailingZeros()
                                        .toPlainString())
                        .collect(Collectors.joining(" "));
    }

    /// Parses a serialized scale, skipping malformed entries.
    public static Map<String, Double> read(String text) {
        return Stream.of(text.split(" "))
                .filter(word -> word.matches("[a-z-]+=\\d{1,15}(\\.\\d+)?"))
                .map(word -> word.split("=", 2))
                .collect(Collectors.toMap(it -> it[0], it -> Double.valueOf(it[1]), (a, _) -> a));
    }
}
