package onsite.judge.tiny;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import onsite.judge.tiny.TinyInputGenerator.TinyInput;

/// Selects the tiny inputs that every verdict runs by stratified sampling: equally many for each kind of answer at each
/// size, so that rare answers are tested as well as common ones.
///
/// A boolean answer reveals little, so those problems get extra near misses: inputs whose answer flips when one element
/// is deleted.
public final class TinyTestSelector {
    private static final int ANSWER_CHARACTERS_MAX = 250;

    /// All larger numbers count as one kind of answer.
    private static final int NUMBER_MAX = 20;

    private static final int NEAR_MISS_WEIGHT = 4;

    /// One in this many is a mutation of the package's own tests.
    private static final int EDITED_PART = 5;

    private record Group(int size, String answer, boolean isNearMiss) {}

    private TinyTestSelector() {}

    /// @param answers the reference solution's answer for each input
    /// @return the indices of at most `count` inputs, in ascending order
    public static List<Integer> of(List<TinyInput> inputs, List<String> answers, int count) throws IOException {
        Map<JsonNode, String> decisions = new HashMap<>();
        for (int i = 0; i < inputs.size(); i++) {
            if (answers.get(i).equals("true") || answers.get(i).equals("false")) {
                decisions.put(inputs.get(i).value(), answers.get(i));
            }
        }
        var order = new ArrayList<>(IntStream.range(0, inputs.size()).boxed().toList());
        Collections.shuffle(order, new Random(0));
        Map<Group, List<Integer>> enumerated = new LinkedHashMap<>();
        Map<Group, List<Integer>> edited = new LinkedHashMap<>();
        for (int i : order) {
            TinyInput input = inputs.get(i);
            String answer = answers.get(i);
            if (answer.length() <= ANSWER_CHARACTERS_MAX) {
                boolean isNearMiss = !decisions.isEmpty()
                        && InputMutator.deletions(input.value()).stream()
                                .map(shorter -> decisions.getOrDefault(shorter, answer))
                                .anyMatch(other -> !other.equals(answer));
                var group = new Group(input.size(), kind(answer), isNearMiss);
                (input.size() == TinyInputGenerator.EDITED ? edited : enumerated)
                        .computeIfAbsent(group, _ -> new ArrayList<>())
                        .add(i);
            }
        }
        var chosen = new ArrayList<Integer>();
        fill(chosen, count / EDITED_PART, edited);
        fill(chosen, count, enumerated);
        fill(chosen, count, edited);
        Collections.sort(chosen);
        return chosen;
    }

    /// Takes from the groups round-robin, until `count` are chosen or none is left.
    private static void fill(List<Integer> chosen, int count, Map<Group, List<Integer>> groups) {
        while (chosen.size() < count && !groups.isEmpty()) {
            groups.forEach((group, left) -> {
                int share = group.isNearMiss() ? NEAR_MISS_WEIGHT : 1;
                for (int i = 0; i < share && !left.isEmpty() && chosen.size() < count; i++) {
                    chosen.add(left.removeLast());
                }
            });
            groups.values().removeIf(List::isEmpty);
        }
    }

    /// Classifies an answer: a small number or a boolean by its value, and a string or list by its length and
    /// number of distinct elements.
    private static String kind(String text) throws IOException {
        JsonNode answer = TinyInputGenerator.JSON.readTree(text);
        if (answer.isNumber()) {
            return Integer.toString(Math.clamp(answer.longValue(), -NUMBER_MAX, NUMBER_MAX));
        }
        if (answer.isBoolean()) {
            return text;
        }
        var different = new HashSet<JsonNode>();
        answer.forEach(different::add);
        return ParameterDomain.length(answer) + " with " + different.size();
    }
}
