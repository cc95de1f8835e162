// Collects the originals in a list, and finds each copy by its position there.
class Solution {
public:
    GraphNode* cloneGraph(GraphNode* node) {
        if (!node) {
            return nullptr;
        }
        vector<GraphNode*> originals = {node};
        vector<GraphNode*> copies = {new GraphNode(node->val)};
        for (int i = 0; i < ssize(originals); i++) { // both lists grow during the loop
            for (GraphNode* neighbor : originals[i]->neighbors) {
                int position = ranges::find(originals, neighbor) - originals.begin();
                if (position == ssize(originals)) {
                    originals.push_back(neighbor);
                    copies.push_back(new GraphNode(neighbor->val));
                }
                copies[i]->neighbors.push_back(copies[position]);
            }
        }
        return copies[0];
    }
};
