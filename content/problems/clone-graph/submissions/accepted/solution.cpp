class Solution {
public:
    GraphNode* cloneGraph(GraphNode* node) {
        if (!node) {
            return nullptr;
        }
        unordered_map<GraphNode*, GraphNode*> copies = {{node, new GraphNode(node->val)}};
        queue<GraphNode*> waiting;
        waiting.push(node);
        while (!waiting.empty()) {
            GraphNode* next = waiting.front();
            waiting.pop();
            for (GraphNode* neighbor : next->neighbors) {
                if (!copies.contains(neighbor)) {
                    copies[neighbor] = new GraphNode(neighbor->val);
                    waiting.push(neighbor);
                }
                copies[next]->neighbors.push_back(copies[neighbor]);
            }
        }
        return copies[node];
    }
};
