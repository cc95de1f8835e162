package onsite.runner.wire;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import onsite.exercise.Type;

/// Converts the lists, trees and graphs in a test to node tables. [Type] describes their JSON.
final class NodeTableParser {
    private NodeTableParser() {}

    /// @throws IOException if a tree has a node without a parent
    static NodeTable table(Type.Linked kind, JsonNode json) throws IOException {
        var table = new NodeTable(kind);
        switch (kind) {
            case LIST_NODE -> list(json, table);
            case TREE_NODE -> tree(json, table);
            case GRAPH_NODE -> graph(json, table);
            case RANDOM_NODE -> randomList(json, table);
        }
        return table;
    }

    private static void list(JsonNode json, NodeTable table) {
        JsonNode values = json.isObject() ? json.path("values") : json;
        for (JsonNode value : values) {
            table.addNode(value.intValue());
            boolean isLast = table.size() == values.size();
            table.links().add(isLast ? json.path("cycle").asInt(-1) : table.size());
        }
    }

    /// Level order lists the children of node 0, then those of node 1, and so on, as the links do.
    private static void tree(JsonNode levels, NodeTable table) throws IOException {
        for (int i = 0; i < levels.size(); i++) {
            if (i > table.links().size()) {
                throw new IOException("the tree's entry " + i + " has no parent");
            }
            if (!levels.get(i).isNull()) {
                if (i > 0) {
                    table.links().set(i - 1, table.size());
                }
                table.addNode(levels.get(i).intValue());
                table.links().add(-1);
                table.links().add(-1);
            }
        }
    }

    private static void graph(JsonNode json, NodeTable table) {
        for (JsonNode neighbors : json) {
            table.addNode(table.size());
            table.links().add(neighbors.size());
            neighbors.forEach(neighbor -> table.links().add(neighbor.intValue()));
        }
    }

    private static void randomList(JsonNode pairs, NodeTable table) {
        for (JsonNode pair : pairs) {
            table.addNode(pair.path(0).intValue());
            table.links().add(table.size() == pairs.size() ? -1 : table.size());
            table.links().add(pair.path(1).isNull() ? -1 : pair.path(1).intValue());
        }
    }
}
