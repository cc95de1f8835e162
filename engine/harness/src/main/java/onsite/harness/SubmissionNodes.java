package onsite.harness;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import onsite.exercise.Type;
import org.jspecify.annotations.Nullable;

/// Builds and serializes linked structures with the submission's own node classes, such as the `ListNode` that was
/// compiled with it.
@SuppressWarnings("ReferenceEquality") // two nodes are one only if they are the same object
final class SubmissionNodes implements NodeRepresentation {
    private static final int NODES_MAX = 5_000_000;

    private final Map<Type.Linked, Shape> shapes = new EnumMap<>(Type.Linked.class);
    private final ClassLoader loader;
    private final String entry;
    private @Nullable Set<Object> given;

    /// @param entry the class that the judge calls; node types nested in it, or in a class around
    ///   it, take precedence
    SubmissionNodes(ClassLoader loader, String entry) {
        this.loader = loader;
        this.entry = entry;
    }

    private record Shape(Class<?> type, NodeAccess nodes, int links) {
        static Shape of(Class<?> type, String... links) throws ReflectiveOperationException {
            Optional<Instantiator> bare = Instantiator.of(type, takes -> takes.length == 0);
            Instantiator instantiator = bare.or(() ->
                            Instantiator.of(type, takes -> Arrays.equals(takes, new Class<?>[] {int.class})))
                    .orElseThrow(NoSuchMethodException::new);
            Field value = field(type, "val");
            var fields = new ArrayList<Field>();
            for (String link : links) {
                fields.add(field(type, link));
            }
            Optional<Constructor<?>> constructor = instantiator.alone();
            boolean open = AccessorGenerator.canUse(Stream.concat(Stream.of(value), fields.stream()))
                    && constructor
                            .filter(each -> AccessorGenerator.canUse(Stream.of(each)))
                            .isPresent()
                    && value.getType() == int.class;
            return new Shape(
                    type,
                    open
                            ? AccessorGenerator.nodes(constructor.get(), value, fields)
                            : new Reflected(instantiator, bare.isEmpty(), value, fields),
                    fields.size());
        }

        private static Field field(Class<?> type, String name) throws NoSuchFieldException {
            Field field = type.getDeclaredField(name);
            field.setAccessible(true);
            return field;
        }
    }

    private record Reflected(Instantiator construction, boolean takesValue, Field val, List<Field> links)
            implements NodeAccess {
        @Override
        public Object make(int val) {
            try {
                Object node = takesValue ? construction.make(val) : construction.make();
                this.val.setInt(node, val);
                return node;
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("no node could be built", e);
            }
        }

        @Override
        public int value(Object node) {
            try {
                return val.getInt(node);
            } catch (IllegalAccessException e) {
                throw new IllegalStateException(e);
            }
        }

        @Override
        public @Nullable Object link(Object node, int i) {
            try {
                return links.get(i).get(node);
            } catch (IllegalAccessException e) {
                throw new IllegalStateException(e);
            }
        }

        @Override
        public void link(Object node, int i, @Nullable Object target) {
            try {
                links.get(i).set(node, target);
            } catch (IllegalAccessException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    private Shape shape(Type.Linked type) {
        return shapes.computeIfAbsent(type, missing -> {
            try {
                Class<?> loaded = load(missing);
                return switch (missing) {
                    case LIST_NODE -> Shape.of(loaded, "next");
                    case TREE_NODE -> Shape.of(loaded, "left", "right");
                    case GRAPH_NODE -> Shape.of(loaded, "neighbors");
                    case RANDOM_NODE -> Shape.of(loaded, "next", "random");
                };
            } catch (ReflectiveOperationException e) {
                throw new MissingEntryPointException(
                        "The judge can't create your " + missing + ": remove your declaration to use the judge's");
            }
        });
    }

    private Class<?> load(Type.Linked type) throws ClassNotFoundException {
        try {
            return load(type.toString());
        } catch (ClassNotFoundException e) {
            if (type.knownAs().equals(type.toString())) {
                throw e;
            }
            return load(type.knownAs());
        }
    }

    private Class<?> load(String name) throws ClassNotFoundException {
        String around = entry;
        while (true) {
            try {
                return loader.loadClass(around + "$" + name);
            } catch (ClassNotFoundException _) {
                int nested = around.lastIndexOf('$');
                if (nested < 0) {
                    return loader.loadClass(around.substring(0, around.lastIndexOf('.') + 1) + name);
                }
                around = around.substring(0, nested);
            }
        }
    }

    @Override
    public Class<?> classOf(Type.Linked type) {
        return shape(type).type();
    }

    /// Starts tracking the nodes that it builds and flagging them in its output, so that the judge can check a deep
    /// copy.
    void rememberGiven() {
        given = Collections.newSetFromMap(new IdentityHashMap<>());
    }

    /// Builds the nodes of a table; see `onsite.runner.wire.NodeTable`.
    ///
    /// @return the first one, if there is any
    @Nullable
    Object build(Type.Linked type, int[] values, int[] links) {
        Shape shape = shape(type);
        NodeAccess access = shape.nodes();
        Object[] nodes = new Object[values.length];
        for (int i = 0; i < nodes.length; i++) {
            nodes[i] = access.make(values[i]);
        }
        int at = 0;
        for (Object node : nodes) {
            if (type == Type.Linked.GRAPH_NODE) {
                var neighbors = new ArrayList<Object>();
                for (int count = links[at++]; count > 0; count--) {
                    neighbors.add(nodes[links[at++]]);
                }
                access.link(node, 0, neighbors);
            } else {
                for (int i = 0; i < shape.links(); i++, at++) {
                    access.link(node, i, links[at] < 0 ? null : nodes[links[at]]);
                }
            }
        }
        if (given != null) {
            Collections.addAll(given, nodes);
        }
        return nodes.length == 0 ? null : nodes[0];
    }

    /// The tree's node with the value of `node`, or `node` itself if it has none.
    @Nullable
    Object inTree(@Nullable Object root, @Nullable Object node) {
        if (root == null || node == null) {
            return node;
        }
        NodeAccess access = shape(Type.Linked.TREE_NODE).nodes();
        var waiting = new ArrayList<>(List.of(root));
        while (!waiting.isEmpty()) {
            Object next = waiting.removeLast();
            if (access.value(next) == access.value(node)) {
                return next;
            }
            for (int side = 0; side < 2; side++) {
                Object child = access.link(next, side);
                if (child != null) {
                    waiting.add(child);
                }
            }
        }
        return node;
    }

    @Override
    public void write(Type.Linked type, Object first, StringBuilder out) {
        Shape shape = shape(type);
        if (type != Type.Linked.LIST_NODE || given != null || !wroteList(shape, first, out)) {
            writeTable(type, shape, first, out);
        }
    }

    /// Writes a list as a plain array, which is much faster than a node table. Detects cycles with Brent's
    /// algorithm.
    ///
    /// @return false if the list has a cycle, in which case it writes nothing
    private static boolean wroteList(Shape shape, Object head, StringBuilder out) {
        int start = out.length();
        int size = 0;
        Object known = null;
        for (Object node = head; node != null; node = shape.nodes().link(node, 0)) {
            if (node == known) {
                out.setLength(start);
                return false;
            }
            out.append(size == 0 ? '[' : ',').append(shape.nodes().value(node));
            requireFew(++size);
            known = (size & (size - 1)) == 0 ? node : known;
        }
        out.append(']');
        return true;
    }

    private void writeTable(Type.Linked type, Shape shape, Object first, StringBuilder out) {
        var numbers = new Numbering(first);
        var links = new StringBuilder();
        var old = new StringBuilder();
        out.append("{\"").append(type).append("\":[");
        for (int number = 0; number < numbers.nodes.size(); number++) {
            Object node = numbers.nodes.get(number);
            out.append(number == 0 ? "" : ",").append(shape.nodes().value(node));
            if (given != null && given.contains(node)) {
                append(old, number);
            }
            if (type != Type.Linked.GRAPH_NODE) {
                for (int i = 0; i < shape.links(); i++) {
                    append(links, numbers.of(shape.nodes().link(node, i)));
                }
            } else if (shape.nodes().link(node, 0) instanceof List<?> neighbors) {
                append(links, neighbors.size());
                for (Object neighbor : neighbors) {
                    append(links, numbers.of(neighbor));
                }
            } else {
                throw new TypeMismatchException("node " + shape.nodes().value(node) + " has no list of neighbors");
            }
        }
        out.append("],\"links\":[").append(links);
        out.append("],\"given\":[").append(old).append("]}");
    }

    private static void append(StringBuilder numbers, int number) {
        numbers.append(numbers.isEmpty() ? "" : ",").append(number);
    }

    /// Numbers nodes in the order in which they're found.
    private static final class Numbering {
        private final IdentityHashMap<Object, Integer> numbers = new IdentityHashMap<>();
        private final List<Object> nodes = new ArrayList<>();

        Numbering(Object first) {
            numbers.put(first, 0);
            nodes.add(first);
        }

        int of(@Nullable Object node) {
            if (node == null) {
                return -1;
            }
            Integer known = numbers.get(node);
            if (known != null) {
                return known;
            }
            numbers.put(node, nodes.size());
            nodes.add(node);
            requireFew(nodes.size());
            return nodes.size() - 1;
        }
    }

    private static void requireFew(int nodes) {
        if (nodes > NODES_MAX) {
            throw new TypeMismatchException("the answer has more than " + NODES_MAX + " nodes");
        }
    }
}
