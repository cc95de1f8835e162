package onsite.judge.explain;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// Shrinks an input by simplifying its numbers, keeping the number of elements.
///
/// Numbers depend on each other: a key is written and read, a target is the sum of two amounts. So besides changing one
/// number at a time, it changes all equal ones together, and pairs by the same difference.
final class NumberShrinker {
    private static final int EACH_OF_MAX = 40;
    private static final int DISTINCT_MAX = 24;
    private static final int PAIRS_OF_MAX = 12;
    private static final int STEPS_OF_MAX = 6;

    private final JsonNode input;
    private final boolean calls;
    private final List<JsonNode> numbers = new ArrayList<>();

    NumberShrinker(JsonNode input, boolean calls) {
        this.input = input;
        this.calls = calls;
        JsonNode unchanged = JsonEdits.mapped(input, calls, value -> {
            if (value.isNumber()) {
                numbers.add(value);
            }
            return value;
        });
        assert unchanged.equals(input);
    }

    /// Candidates that simplify one number, or all equal numbers together.
    List<JsonNode> simpler() {
        var simpler = new ArrayList<JsonNode>();
        Set<Double> distinct = new TreeSet<>(java.util.Comparator.comparingDouble(v -> -Math.abs(v)));
        numbers.forEach(number -> distinct.add(number.doubleValue()));
        simpler.add(ranked(0));
        simpler.add(ranked(1));
        distinct.stream().limit(DISTINCT_MAX).forEach(value -> {
            for (double lower : lower(value)) {
                simpler.add(replaced(Map.of(value, lower)));
            }
        });
        for (int place = 0; place < numbers.size() && numbers.size() <= EACH_OF_MAX; place++) {
            for (double lower : lower(numbers.get(place).doubleValue())) {
                simpler.add(changed(Map.of(place, lower)));
            }
        }
        for (int place = 0; place < numbers.size() && numbers.size() <= STEPS_OF_MAX; place++) {
            for (double less : less(numbers.get(place).doubleValue())) {
                simpler.add(changed(Map.of(place, less)));
            }
        }
        for (double all : new double[] {0, 1}) {
            simpler.add(replaced(distinct, all));
        }
        return simpler;
    }

    private JsonNode replaced(Set<Double> values, double by) {
        var changes = new HashMap<Double, Double>();
        values.forEach(value -> changes.put(value, by));
        return replaced(changes);
    }

    /// Candidates that decrease one number, and decrease or increase another by the same amount.
    List<JsonNode> pairs() {
        var simpler = new ArrayList<JsonNode>();
        int n = numbers.size();
        for (int i = 0; i < n && n <= PAIRS_OF_MAX; i++) {
            double value = numbers.get(i).doubleValue();
            Set<Double> differences = new LinkedHashSet<>();
            lower(value).forEach(lower -> differences.add(value - lower));
            for (int j = 0; j < n; j++) {
                for (double difference : differences) {
                    double other = numbers.get(j).doubleValue();
                    if (j != i) {
                        simpler.add(changed(Map.of(i, value - difference, j, other - difference)));
                        simpler.add(changed(Map.of(i, value - difference, j, other + difference)));
                    }
                }
            }
        }
        return simpler;
    }

    /// Replaces the distinct numbers by their ranks: `first`, `first + 1`, …
    private JsonNode ranked(int first) {
        var sorted = new TreeSet<Double>();
        numbers.forEach(number -> sorted.add(number.doubleValue()));
        var ranks = new HashMap<Double, Double>();
        for (double value : sorted) {
            ranks.put(value, (double) first + ranks.size());
        }
        return replaced(ranks);
    }

    private JsonNode replaced(Map<Double, Double> changes) {
        return JsonEdits.mapped(input, calls, value -> {
            Double change = value.isNumber() ? changes.get(value.doubleValue()) : null;
            return change == null ? value : number(value, change);
        });
    }

    private JsonNode changed(Map<Integer, Double> changes) {
        int[] place = {0};
        return JsonEdits.mapped(input, calls, value -> {
            Double change = value.isNumber() ? changes.get(place[0]++) : null;
            return change == null ? value : number(value, change);
        });
    }

    /// Longs too large for a double to represent exactly are only ever replaced by smaller ones.
    private static JsonNode number(JsonNode before, double value) {
        return before.isIntegralNumber() ? JsonEdits.number((long) value) : JsonEdits.NODES.numberNode(value);
    }

    /// The number moved toward zero by 1, 10, 100, …, which finds a threshold digit by digit.
    private static List<Double> less(double value) {
        var less = new ArrayList<Double>();
        for (double step = 1; step < Math.abs(value); step *= 10) {
            less.add(value - Math.signum(value) * step);
        }
        return less;
    }

    /// Simpler replacements for a number, the simplest first.
    static List<Double> lower(double value) {
        Set<Double> lower = new LinkedHashSet<>(List.of(0.0, 1.0, 2.0, 3.0, -1.0));
        double magnitude = Math.abs(value);
        double sign = Math.signum(value);
        if (magnitude >= 10) {
            double power = Math.pow(10, Math.floor(Math.log10(magnitude)));
            lower.add(sign * 9);
            lower.add(sign * 10);
            lower.add(sign * power / 10);
            lower.add(sign * power);
            lower.add(sign * Math.floor(magnitude / power) * power);
            lower.add(sign * (Math.floor(magnitude / power) + 1) * power);
            lower.add(sign * Math.floor(magnitude / (power / 10)) * (power / 10));
        }
        lower.add((double) (long) (value / 2));
        lower.add((double) (long) value);
        lower.add(-value);
        lower.add(value - sign);
        double weight = InputSimplicityOrder.weight(value);
        return lower.stream()
                .map(each -> each + 0.0) // no negative zero
                .filter(each -> each != value && InputSimplicityOrder.weight(each) <= weight)
                .distinct()
                .toList();
    }
}
