package onsite.runner.wire;

import java.util.Arrays;
import java.util.BitSet;

/// Writes a table of nodes as the JSON that [Type] describes. The table is untrusted, and its nodes
/// may be linked in any way.
final class NodeTableWriter {
    private final NodeTable table;
    private final StringBuilder out;

    /// The offset of each node's first link.
    private final int[] firstLinks;

    private NodeTableWriter(NodeTable table, StringBuilder out) throws WrongShapeException {
        this.table = table;
        this.out = out;
        this.firstLinks = firstLinks(table);
    }

    static void write(NodeTable table, StringBuilder out) throws WrongShapeException {
        var nodes = new NodeTableWriter(table, out);
        if (table.size() == 0) {
            out.append("[]");
            return;
        }
        switch (table.kind()) {
            case LIST_NODE -> nodes.list();
            case TREE_NODE -> nodes.tree();
            case GRAPH_NODE -> nodes.graph();
            case RANDOM_NODE -> nodes.randomList();
        }
    }

    /// Also checks that every link is there, and leads to a node or to none.
    private static int[] firstLinks(NodeTable table) throws WrongShapeException {
        IntList links = table.links();
        int[] firstLinks = new int[table.size()];
        int at = 0;
        for (int node = 0; node < table.size(); node++) {
            int count = switch (table.kind()) {
                case LIST_NODE -> 1;
                case TREE_NODE, RANDOM_NODE -> 2;
                case GRAPH_NODE -> at < links.size() ? links.get(at++) : -1;
            };
            if (count < 0 || count > links.size() - at) {
                throw WrongShapeException.malformed();
            }
            firstLinks[node] = at;
            for (; count > 0; count--, at++) {
                if (links.get(at) < -1 || links.get(at) >= table.size()) {
                    throw WrongShapeException.malformed();
                }
            }
        }
        return firstLinks;
    }

    private int link(int node, int index) {
        return table.links().get(firstLinks[node] + index);
    }

    /// A list's nodes from its head to its end, or until it repeats.
    ///
    /// @param positions for each node of the table; -1 if it isn't in the list
    /// @param repeated the node that the last one leads back to, or -1
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Chain(IntList nodes, int[] positions, int repeated) {}

    private Chain chain() {
        int[] positions = new int[table.size()];
        Arrays.fill(positions, -1);
        var nodes = new IntList();
        int node = 0;
        for (; node >= 0 && positions[node] < 0; node = link(node, 0)) {
            positions[node] = nodes.size();
            nodes.add(node);
        }
        return new Chain(nodes, positions, node);
    }

    private void list() {
        Chain chain = chain();
        out.append(chain.repeated() < 0 ? "[" : "{\"values\":[");
        for (int i = 0; i < chain.nodes().size(); i++) {
            out.append(i == 0 ? "" : ",").append(table.value(chain.nodes().get(i)));
        }
        out.append(']');
        if (chain.repeated() >= 0) {
            out.append(",\"cycle\":")
                    .append(chain.positions()[chain.repeated()])
                    .append('}');
        }
    }

    private void randomList() throws WrongShapeException {
        Chain chain = chain();
        if (chain.repeated() >= 0) {
            throw new WrongShapeException("the list never ends: it comes back to " + named(chain.repeated()));
        }
        for (int i = 0; i < chain.nodes().size(); i++) {
            int node = chain.nodes().get(i);
            int random = link(node, 1);
            if (random >= 0 && chain.positions()[random] < 0) {
                throw new WrongShapeException("the random link of " + named(node) + " leads out of the list");
            }
            out.append(i == 0 ? "[[" : ",[").append(table.value(node)).append(',');
            out.append(random < 0 ? "null" : chain.positions()[random]).append(']');
        }
        out.append(']');
    }

    private void tree() throws WrongShapeException {
        var seen = new BitSet();
        var queue = new IntList();
        seen.set(0);
        queue.add(0);
        int end = out.append('[').append(table.value(0)).length();
        for (int i = 0; i < queue.size(); i++) {
            for (int side = 0; side < 2; side++) {
                int child = link(queue.get(i), side);
                if (child < 0) {
                    out.append(",null");
                    continue;
                }
                if (seen.get(child)) {
                    throw new WrongShapeException(
                            "the answer isn't a tree: " + named(child) + " can be reached in two ways");
                }
                seen.set(child);
                queue.add(child);
                end = out.append(',').append(table.value(child)).length();
            }
        }
        out.setLength(end); // without the nulls after the last node
        out.append(']');
    }

    private void graph() throws WrongShapeException {
        int[] byValue = new int[table.size()];
        Arrays.fill(byValue, -1);
        for (int node = 0; node < table.size(); node++) {
            long value = table.value(node);
            if (value >= 0 && value < byValue.length) {
                if (byValue[(int) value] >= 0) {
                    throw new WrongShapeException("the graph has two nodes with the value " + value);
                }
                byValue[(int) value] = node;
            }
        }
        for (int value = 0; value < byValue.length; value++) {
            if (byValue[value] < 0) {
                throw new WrongShapeException("the graph has no node with the value " + value);
            }
        }
        for (int value = 0; value < byValue.length; value++) {
            int node = byValue[value];
            out.append(value == 0 ? "[[" : ",[");
            for (int i = 0; i < link(node, -1); i++) {
                if (link(node, i) < 0) {
                    throw new WrongShapeException(named(node) + " has a neighbor that is null");
                }
                out.append(i == 0 ? "" : ",").append(table.value(link(node, i)));
            }
            out.append(']');
        }
        out.append(']');
    }

    private String named(int node) {
        return "the node with value " + table.value(node);
    }
}
