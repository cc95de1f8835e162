// Wrong: fails on every graph with an edge, for example because the copy reuses original nodes.
class Solution {
    GraphNode cloneGraph(GraphNode node) {
        return node == null ? null : new GraphNode(node.val, new ArrayList<>(node.neighbors));
    }
}
