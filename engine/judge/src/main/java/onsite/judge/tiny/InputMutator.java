package onsite.judge.tiny;

import static onsite.judge.tiny.TinyValueBuilder.NODES;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.UnaryOperator;
import onsite.exercise.Signature;
import onsite.exercise.Type;

/// Mutates an input in one place, preserving its types.
final class InputMutator {
    private InputMutator() {}

    /// Deletes, duplicates, swaps or replaces one element or character, or changes a number by 1.
    static JsonNode of(JsonNode input, Signature signature, GeneratorChoiceSource choices) {
        if (!(signature instanceof Signature.Function function)) {
            List<JsonNode> calls = elements(input);
            rearrange(calls.subList(1, calls.size()), choices);
            return NODES.arrayNode().addAll(calls);
        }
        if (input.isEmpty()) {
            return input;
        }
        int i = choices.below(input.size());
        Type type = function.method().parameters().get(i).type();
        return with(input, i, argument -> edited(argument, type, choices));
    }

    private static JsonNode edited(JsonNode value, Type type, GeneratorChoiceSource choices) {
        return switch (type) {
            case Type.ArrayOf(Type element) -> editedList(value, element, choices);
            case Type.ListOf(Type element) -> editedList(value, element, choices);
            case Type.Linked.LIST_NODE -> editedList(value, Type.Scalar.INT, choices);
            case Type.Linked.TREE_NODE ->
                value.isEmpty() ? value : with(value, choices.below(value.size()), n -> nudged(n, choices));
            case Type.Scalar.STRING -> {
                if (!value.asText().chars().allMatch(ParameterDomain::isPlain)) {
                    yield value;
                }
                var letters = new ArrayList<>(List.of(value.asText().split("", -1)));
                letters.removeIf(String::isEmpty);
                rearrange(letters, choices);
                yield NODES.textNode(String.join("", letters));
            }
            case Type.Scalar _, Type.Linked _, Type.Nothing _ -> nudged(value, choices);
        };
    }

    /// Adds or subtracts 1, unless the value isn't an int or could overflow.
    private static JsonNode nudged(JsonNode value, GeneratorChoiceSource choices) {
        return value.isInt() && Math.abs(value.longValue()) < Integer.MAX_VALUE
                ? TinyValueBuilder.number(value.longValue() + 2L * choices.below(2) - 1)
                : value;
    }

    private static JsonNode editedList(JsonNode list, Type element, GeneratorChoiceSource choices) {
        if (!list.isArray() || list.isEmpty()) {
            return list;
        }
        if (choices.below(2) == 0) {
            return with(list, choices.below(list.size()), each -> edited(each, element, choices));
        }
        List<JsonNode> elements = elements(list);
        rearrange(elements, choices);
        return NODES.arrayNode().addAll(elements);
    }

    private static <T> void rearrange(List<T> list, GeneratorChoiceSource choices) {
        if (list.isEmpty()) {
            return;
        }
        int i = choices.below(list.size());
        int other = choices.below(list.size());
        switch (choices.below(4)) {
            case 0 -> list.remove(i);
            case 1 -> list.add(i, list.get(other));
            case 2 -> list.set(i, list.get(other));
            default -> Collections.swap(list, i, other);
        }
    }

    /// Every input that lacks one element or character of an argument.
    static List<JsonNode> deletions(JsonNode input) {
        var shorter = new ArrayList<JsonNode>();
        for (int i = 0; i < input.size(); i++) {
            for (int k = 0;
                    k < ParameterDomain.length(input.get(i)) && !input.get(i).isObject();
                    k++) {
                int place = k;
                shorter.add(with(input, i, argument -> without(argument, place)));
            }
        }
        return shorter;
    }

    private static JsonNode without(JsonNode value, int place) {
        if (value.isTextual()) {
            return NODES.textNode(
                    new StringBuilder(value.asText()).deleteCharAt(place).toString());
        }
        List<JsonNode> elements = elements(value);
        elements.remove(place);
        return new ArrayNode(NODES, elements);
    }

    private static JsonNode with(JsonNode list, int place, UnaryOperator<JsonNode> change) {
        List<JsonNode> elements = elements(list);
        elements.set(place, change.apply(list.get(place)));
        return new ArrayNode(NODES, elements);
    }

    private static List<JsonNode> elements(JsonNode list) {
        var elements = new ArrayList<JsonNode>(list.size());
        list.forEach(elements::add);
        return elements;
    }
}
