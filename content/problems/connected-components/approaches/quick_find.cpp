class Solution {
public:
    int countComponents(int n, vector<vector<int>>& edges) {
        vector<int> labels(n);
        iota(labels.begin(), labels.end(), 0);
        for (const auto& edge : edges) {
            int oldLabel = labels[edge[0]];
            int newLabel = labels[edge[1]];
            if (oldLabel != newLabel) {
                ranges::replace(labels, oldLabel, newLabel); // goes through all nodes
            }
        }
        return unordered_set<int>(labels.begin(), labels.end()).size();
    }
};
