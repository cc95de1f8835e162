import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Runs your solution on examples.json, to which you can add your own. For a verdict, use onsite judge. In a terminal:
 *
 * <pre>javac -g -d examples/build *.java examples/*.java && java -cp examples/build Examples</pre>
 */
public class Examples {
    private static final Pattern TOKEN = Pattern.compile("\"(?:[^\"\\\\]|\\\\.)*+\"|[-+.\\w]+|[^\\s,:]");
    private static final Pattern ESCAPE = Pattern.compile("\\\\(?:u(....)|(.))");

    public static void main(String[] args) throws Throwable {
        Matcher tokens = TOKEN.matcher(Files.readString(Path.of("examples", "examples.json")));
        Map<?, ?> problem = (Map<?, ?>) parse(next(tokens), tokens);
        int number = 0;
        for (Object each : list(problem.get("examples"))) {
            Map<?, ?> example = (Map<?, ?>) each;
            String expected = json(example.get("expected"));
            System.out.println("Example " + ++number + ": " + json(example.get("input")));
            String yours;
            try {
                yours = json(run(problem, list(example.get("input"))));
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
            boolean differs = problem.get("exact").equals(true) && !yours.equals(expected);
            System.out.println("  expected  " + expected + "\n  yours     " + yours + (differs ? "    (differs)" : ""));
        }
        System.out.println(problem.get("note"));
    }

    private static Object run(Map<?, ?> problem, List<?> input) throws ReflectiveOperationException {
        Class<?> type = Class.forName((String) problem.get("class"));
        if (problem.get("answer").equals("Calls")) {
            Object target = create(type, list(input.get(0)));
            List<Object> results = new ArrayList<>();
            for (Object each : input.subList(1, input.size())) {
                List<?> values = list(each).subList(1, list(each).size());
                Method method = find(type.getDeclaredMethods(), list(each).get(0), values.size());
                results.add(encode(method.invoke(target, arguments(method, values)), method.getReturnType()));
            }
            return results;
        }
        Method method = find(type.getDeclaredMethods(), problem.get("function"), input.size());
        Object[] arguments = arguments(method, input);
        int position = ((Number) problem.get("argument")).intValue();
        List<Object> given = position < 0 ? List.of() : reachable(arguments[position]);
        for (int i = 0; problem.get("answer").equals("NodeOf") && i < arguments.length; i++) {
            for (Object node : given) {
                if (arguments[i] != null && get(node, "val").equals(get(arguments[i], "val"))) arguments[i] = node;
            }
        }
        Object result = method.invoke(create(type, List.of()), arguments);
        switch ((String) problem.get("answer")) {
            case "Argument":
                return encode(arguments[position], method.getParameterTypes()[position]);
            case "Prefix":
                List<?> all = list(encode(arguments[position], Object.class));
                int count = ((Number) result).intValue();
                return count < 0 || count > all.size() ? "a length of " + count : all.subList(0, count);
            case "RoundTrip":
                Method back = find(type.getDeclaredMethods(), problem.get("back"), 1);
                return encode(back.invoke(create(type, List.of()), result), back.getReturnType());
            case "Copy":
                if (!Collections.disjoint(given, reachable(result))) return "nodes of the input, not a copy";
                return encode(result, method.getReturnType());
            default:
                return encode(result, method.getReturnType());
        }
    }

    private static <T extends Executable> T find(T[] candidates, Object name, int parameters) {
        T found = Arrays.stream(candidates)
                .filter(each -> each.getName().equals(name) && each.getParameterCount() == parameters)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("The examples call " + name + ", as in the starter code."));
        found.setAccessible(true);
        return found;
    }

    private static Object create(Class<?> type, List<?> values) throws ReflectiveOperationException {
        Constructor<?> constructor = find(type.getDeclaredConstructors(), type.getName(), values.size());
        return constructor.newInstance(arguments(constructor, values));
    }

    private static Object[] arguments(Executable callee, List<?> values) throws ReflectiveOperationException {
        Object[] arguments = new Object[values.size()];
        for (int i = 0; i < arguments.length; i++) {
            arguments[i] = decode(values.get(i), callee.getGenericParameterTypes()[i]);
        }
        return arguments;
    }

    private static Object decode(Object value, Type wanted) throws ReflectiveOperationException {
        if (wanted instanceof ParameterizedType generic) {
            List<Object> items = new ArrayList<>();
            for (Object item : list(value)) items.add(decode(item, generic.getActualTypeArguments()[0]));
            return items;
        }
        Class<?> type = (Class<?>) wanted;
        if (type == int.class || type == Integer.class) return Math.toIntExact((Long) value);
        if (type == double.class || type == Double.class) return ((Number) value).doubleValue();
        if (type == char.class) return ((String) value).charAt(0);
        if (type == char[].class && value instanceof String text) return text.toCharArray();
        if (!type.isArray()) return field(type, "val") == null ? value : decodeNodes(value, type);
        Object array = Array.newInstance(type.getComponentType(), list(value).size());
        for (int i = 0; i < list(value).size(); i++) Array.set(array, i, decode(list(value).get(i), type.getComponentType()));
        return array;
    }

    private static Object decodeNodes(Object value, Class<?> type) throws ReflectiveOperationException {
        List<?> items = list(value instanceof Map<?, ?> cyclic ? cyclic.get("values") : value);
        boolean isGraph = field(type, "neighbors") != null;
        List<Object> nodes = new ArrayList<>();
        for (Object item : items) {
            Object val = isGraph ? (Object) (long) nodes.size() : item instanceof List<?> pair ? pair.get(0) : item;
            nodes.add(item == null ? null : create(type, List.of(val)));
        }
        for (int i = 0, child = 1; i < nodes.size(); i++) {
            Object node = nodes.get(i);
            if (isGraph) {
                List<Object> neighbors = new ArrayList<>();
                for (Object index : list(items.get(i))) neighbors.add(at(nodes, index));
                field(type, "neighbors").set(node, neighbors);
            } else if (field(type, "next") != null) {
                boolean closes = i == nodes.size() - 1 && value instanceof Map;
                field(type, "next").set(node, at(nodes, closes ? ((Map<?, ?>) value).get("cycle") : i + 1));
                if (items.get(i) instanceof List<?> pair) field(type, "random").set(node, at(nodes, pair.get(1)));
            } else if (node != null) {
                field(type, "left").set(node, at(nodes, child++));
                field(type, "right").set(node, at(nodes, child++));
            }
        }
        return at(nodes, 0);
    }

    private static Object encode(Object value, Class<?> declared) {
        if (value == null) return field(declared, "val") == null ? null : List.of();
        if (value instanceof Character) return value.toString();
        if (field(value.getClass(), "val") != null) return encodeNodes(value);
        List<Object> items = new ArrayList<>();
        if (value instanceof Iterable<?> all) {
            all.forEach(item -> items.add(encode(item, Object.class)));
        } else if (value.getClass().isArray()) {
            Class<?> element = value.getClass().getComponentType();
            for (int i = 0; i < Array.getLength(value); i++) items.add(encode(Array.get(value, i), element));
        } else {
            return value;
        }
        return items;
    }

    private static Object encodeNodes(Object first) {
        List<Object> nodes = reachable(first);
        List<Object> items = new ArrayList<>();
        if (field(first.getClass(), "neighbors") != null) {
            nodes.sort(Comparator.comparing(node -> (Integer) get(node, "val")));
            nodes.forEach(node -> items.add(links(node).stream().map(each -> get(each, "val")).toList()));
        } else if (field(first.getClass(), "left") != null) {
            items.add(get(first, "val"));
            nodes.forEach(node -> links(node).forEach(child -> items.add(get(child, "val"))));
            while (items.get(items.size() - 1) == null) items.remove(items.size() - 1);
        } else {
            for (Object node : nodes) {
                Object random = get(node, "random") == null ? null : nodes.indexOf(get(node, "random"));
                items.add(field(node.getClass(), "random") == null ? get(node, "val") : Arrays.asList(get(node, "val"), random));
            }
            Object after = get(nodes.get(nodes.size() - 1), "next");
            if (after != null) {
                Map<String, Object> cyclic = new LinkedHashMap<>(Map.of("values", items));
                cyclic.put("cycle", nodes.indexOf(after));
                return cyclic;
            }
        }
        return items;
    }

    /** Each node once, in breadth-first order. */
    private static List<Object> reachable(Object first) {
        List<Object> nodes = new ArrayList<>();
        if (get(first, "val") != null) nodes.add(first);
        for (int i = 0; i < nodes.size(); i++) {
            for (Object node : links(nodes.get(i))) {
                if (node != null && !nodes.contains(node)) nodes.add(node);
            }
        }
        return nodes;
    }

    private static List<?> links(Object node) {
        if (get(node, "neighbors") != null) return list(get(node, "neighbors"));
        if (field(node.getClass(), "left") != null) return Arrays.asList(get(node, "left"), get(node, "right"));
        return Collections.singletonList(get(node, "next"));
    }

    private static Field field(Class<?> type, String name) {
        return Arrays.stream(type.getDeclaredFields())
                .filter(field -> field.getName().equals(name) && field.trySetAccessible())
                .findFirst()
                .orElse(null);
    }

    private static Object get(Object node, String name) {
        Field field = node == null ? null : field(node.getClass(), name);
        try {
            return field == null ? null : field.get(node);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Object at(List<Object> nodes, Object index) {
        return index instanceof Number number && number.intValue() < nodes.size() ? nodes.get(number.intValue()) : null;
    }

    private static List<?> list(Object value) {
        return (List<?>) value;
    }

    private static String next(Matcher tokens) {
        if (!tokens.find()) throw new IllegalArgumentException("examples.json ends too early.");
        return tokens.group();
    }

    private static Object parse(String token, Matcher tokens) {
        if (token.equals("[") || token.equals("{")) {
            List<Object> items = new ArrayList<>();
            for (String each = next(tokens); !each.matches("[]}]"); each = next(tokens)) items.add(parse(each, tokens));
            if (token.equals("[")) return items;
            Map<Object, Object> members = new LinkedHashMap<>();
            for (int i = 0; i < items.size(); i += 2) members.put(items.get(i), items.get(i + 1));
            return members;
        }
        if (token.startsWith("\"")) {
            return ESCAPE.matcher(token.substring(1, token.length() - 1)).replaceAll(found -> Matcher.quoteReplacement(
                    found.group(1) != null
                            ? Character.toString(Integer.parseInt(found.group(1), 16))
                            : found.group().replace("\\/", "/").translateEscapes()));
        }
        if (token.matches("-?\\d+")) return Long.valueOf(token);
        if (token.matches("true|false")) return Boolean.valueOf(token);
        return token.equals("null") ? null : Double.valueOf(token);
    }

    private static String json(Object value) {
        if (value instanceof List<?> items) return items.stream().map(Examples::json).collect(Collectors.joining(",", "[", "]"));
        if (value instanceof Map<?, ?> members) {
            return members.entrySet().stream()
                    .map(member -> json(member.getKey()) + ":" + json(member.getValue()))
                    .collect(Collectors.joining(",", "{", "}"));
        }
        if (value instanceof String text) return '"' + text.replaceAll("[\"\\\\]", "\\\\$0").replace("\n", "\\n") + '"';
        return String.valueOf(value);
    }
}
