package onsite.catalog;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.catalog.text.ErrorText;
import onsite.catalog.yaml.YamlValue;
import onsite.exercise.KebabCaseEnum;
import onsite.exercise.Parameter;
import onsite.exercise.Picture;
import onsite.exercise.Picture.Shape;
import onsite.exercise.Signature;
import onsite.exercise.Type;

/// Reads `pictures` in `problem.yaml`, and adds a picture for each value of a node type. It infers nothing
/// else, because an `int[][]` can hold a grid, edges, intervals or points.
final class PicturesFieldParser {
    private static final Pattern FIELD = Pattern.compile("(?m)^pictures:.*\\R?(?: .*\\R?)*");
    private static final List<String> ROWS =
            List.of("from to", "to from", "from to weight", "weight from to", "from targets");
    private static final List<String> ARRAYS = List.of("int[]", "double[]", "string[]", "string");

    /// The types that a shape can draw, and its options.
    private record Rule(List<String> types, List<String> required, List<String> optional) {
        /// Takes lists of words, separated by spaces.
        static Rule of(String types, String required, String optional) {
            return new Rule(words(types), words("shape " + required), words("each note " + optional));
        }
    }

    private final Signature signature;

    /// The type of each parameter and of the answer, with lists written as arrays.
    private final Map<String, String> types = new LinkedHashMap<>();

    PicturesFieldParser(Signature signature) {
        this.signature = signature;
        List<Parameter> parameters = switch (signature) {
            case Signature.Function function -> function.method().parameters();
            case Signature.ClassOf type -> type.constructor();
        };
        parameters.forEach(parameter -> types.put(parameter.name(), asArray(parameter.type())));
        if (signature instanceof Signature.Function function) {
            types.put(Picture.ANSWER, asArray(function.answerType()));
        }
    }

    /// Returns the file's text without this field, which no verdict depends on.
    static String removeFrom(String yaml) {
        return FIELD.matcher(yaml).replaceFirst("");
    }

    List<Picture> read(Optional<YamlValue> field) {
        Map<String, YamlValue> declared = field.flatMap(value -> value.entries(List.copyOf(types.keySet())))
                .orElse(Map.of());
        List<Picture> pictures = new ArrayList<>();
        types.forEach((name, type) -> {
            YamlValue value = declared.get(name);
            Optional<Picture> picture = value == null ? infer(name, type) : parse(name, type, value);
            picture.ifPresent(pictures::add);
        });
        return pictures;
    }

    private Optional<Picture> infer(String name, String type) {
        if (signature instanceof Signature.Function(var method, Signature.Answer.NodeOf(String tree))
                && !name.equals(Picture.ANSWER)) {
            // The other arguments are nodes of that tree, not trees of their own.
            String others = method.parameters().stream()
                    .map(Parameter::name)
                    .filter(each -> !each.equals(tree))
                    .collect(Collectors.joining(" "));
            return name.equals(tree)
                    ? Optional.of(new Picture(name, Shape.TREE, Map.of("marks", others)))
                    : Optional.empty();
        }
        return switch (type) {
            case "TreeNode" -> Optional.of(new Picture(name, Shape.TREE, Map.of()));
            case "ListNode" -> Optional.of(new Picture(name, Shape.LIST, Map.of()));
            case "ListNode[]" -> Optional.of(new Picture(name, Shape.LIST, Map.of("each", "true")));
            case "RandomNode" -> Optional.of(new Picture(name, Shape.RANDOM_LIST, Map.of()));
            case "GraphNode" -> Optional.of(new Picture(name, Shape.ADJACENCY_LIST, Map.of("directed", "true")));
            default -> Optional.empty();
        };
    }

    private static Rule ruleOf(Shape shape) {
        return switch (shape) {
            case TREE -> Rule.of("TreeNode", "", "marks");
            case LIST -> Rule.of("ListNode", "", "");
            case RANDOM_LIST -> Rule.of("RandomNode", "", "");
            case JOINED_LISTS -> Rule.of("int[]", "headA headB", "");
            case GRID -> Rule.of("int[][] double[][] string[] string[][]", "", "shade sudoku");
            case CELLS -> Rule.of("int[][]", "rows columns", "");
            case EDGES -> Rule.of("int[][] string[][]", "directed row", "nodes first labels marks");
            case ADJACENCY_LIST -> Rule.of("int[][] GraphNode", "directed", "labels marks");
            case ADJACENCY_MATRIX -> Rule.of("int[][]", "", "");
            case PARENTS -> Rule.of("int[]", "", "weights");
            case INTERVALS -> Rule.of("int[][] int[]", "ends", "until labels");
            case HEIGHTS -> Rule.of("int[]", "", "walls marks");
        };
    }

    private Optional<Picture> parse(String name, String type, YamlValue value) {
        Optional<Shape> shape = value.entries()
                .map(entries -> entries.get("shape"))
                .flatMap(YamlValue::text)
                .flatMap(id -> KebabCaseEnum.of(Shape.class, id));
        if (shape.isEmpty()) {
            value.mistake(name + " needs a shape: use " + ErrorText.either(KebabCaseEnum.ids(Shape.class)));
            return Optional.empty();
        }
        Rule rule = ruleOf(shape.get());
        List<String> known = Stream.concat(rule.required().stream(), rule.optional().stream())
                .toList();
        Map<String, String> options = new HashMap<>();
        value.entries(known)
                .orElse(Map.of())
                .forEach((key, option) -> option.text().ifPresent(text -> {
                    check(key, text, option);
                    options.put(key, text);
                }));
        for (String key : rule.required()) {
            if (!options.containsKey(key)) {
                value.mistake("the shape " + shape.get().id() + " needs the key " + key + ": add it");
            }
        }
        String suffix = "true".equals(options.get("each")) ? "[]" : "";
        List<String> drawable = rule.types().stream().map(each -> each + suffix).toList();
        if (!drawable.contains(type)) {
            value.mistake("%s is %s, but the shape %s needs %s"
                    .formatted(name, type, shape.get().id(), ErrorText.either(drawable)));
        }
        options.remove("shape");
        return Optional.of(new Picture(name, shape.get(), options));
    }

    private void check(String key, String text, YamlValue option) {
        switch (key) {
            case "directed", "each", "walls", "sudoku" -> requireChoice(option, text, List.of("true", "false"));
            case "first" -> requireChoice(option, text, List.of("0", "1"));
            case "ends" -> requireChoice(option, text, List.of("closed", "half-open"));
            case "row" -> requireChoice(option, text, ROWS);
            case "rows", "columns" -> requireParameter(option, text, List.of("int"));
            case "nodes" -> requireParameter(option, text, List.of("int", "int[]", "string[]"));
            case "until", "headA", "headB" -> requireParameter(option, text, List.of("int[]"));
            case "weights", "labels" -> requireParameter(option, text, ARRAYS);
            case "marks" -> words(text).forEach(word -> requireParameter(option, word, List.of("int", "string")));
            default -> {} // free text
        }
    }

    private static void requireChoice(YamlValue option, String text, List<String> choices) {
        if (!choices.contains(text)) {
            option.mustBe(ErrorText.either(choices));
        }
    }

    private void requireParameter(YamlValue option, String name, List<String> allowed) {
        if (name.equals(Picture.ANSWER) || !allowed.contains(types.getOrDefault(name, ""))) {
            option.mustBe("a parameter of type " + ErrorText.either(allowed));
        }
    }

    private static String asArray(Type type) {
        return type.toString().replace("list<", "").replace(">", "[]");
    }

    private static List<String> words(String text) {
        return List.of(text.strip().split(" +", -1));
    }
}
