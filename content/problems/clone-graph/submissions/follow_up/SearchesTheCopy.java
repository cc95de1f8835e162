// Searches the whole copy for each neighbor.
class Solution {
    GraphNode cloneGraph(GraphNode node) {
        if (node == null) {
            return null;
        }
        var first = new GraphNode(node.val);
        var queue = new ArrayDeque<GraphNode>(List.of(node));
        while (!queue.isEmpty()) {
            GraphNode original = queue.remove();
            GraphNode copy = find(first, original.val);
            for (GraphNode neighbor : original.neighbors) {
                GraphNode known = find(first, neighbor.val);
                if (known == null) {
                    known = new GraphNode(neighbor.val);
                    queue.add(neighbor);
                }
                copy.neighbors.add(known);
            }
        }
        return first;
    }

    private GraphNode find(GraphNode start, int value) {
        var seen = new HashSet<GraphNode>(List.of(start));
        var queue = new ArrayDeque<GraphNode>(List.of(start));
        while (!queue.isEmpty()) {
            GraphNode node = queue.remove();
            if (node.val == value) {
                return node;
            }
            for (GraphNode neighbor : node.neighbors) {
                if (seen.add(neighbor)) {
                    queue.add(neighbor);
                }
            }
        }
        return null;
    }
}
