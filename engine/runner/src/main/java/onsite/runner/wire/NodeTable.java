package onsite.runner.wire;

import onsite.exercise.Type;

/// The nodes of one list, tree or graph, numbered from 0. Node 0 is the head, root or start.
///
/// The links follow each other node by node, each as a node's number or -1: `next` in a list,
/// `left` and `right` in a tree, `next` and `random` in a list with random links. A graph's node
/// has the number of its neighbors, and then the neighbors.
final class NodeTable {
    private final Type.Linked kind;

    /// Two words for each node, because Go's and Python's values can exceed 32 bits.
    private final IntList values = new IntList();

    private final IntList links = new IntList();

    NodeTable(Type.Linked kind) {
        this.kind = kind;
    }

    Type.Linked kind() {
        return kind;
    }

    int size() {
        return values.size() / 2;
    }

    void addNode(long value) {
        values.addLong(value);
    }

    long value(int node) {
        return Integer.toUnsignedLong(values.get(2 * node)) | (long) values.get(2 * node + 1) << 32;
    }

    IntList links() {
        return links;
    }
}
