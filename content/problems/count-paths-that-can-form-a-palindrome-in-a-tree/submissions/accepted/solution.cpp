class Solution {
public:
    long long countPalindromePaths(vector<int>& parent, string s) {
        vector<vector<int>> children(parent.size());
        for (int node = 1; node < ssize(parent); node++) {
            children[parent[node]].push_back(node);
        }
        vector<int> masks(parent.size());
        unordered_map<int, int> seen;
        queue<int> waiting;
        waiting.push(0);
        long long pairs = 0;
        while (!waiting.empty()) {
            int node = waiting.front();
            waiting.pop();
            int mask = masks[node];
            pairs += seen[mask];
            for (int letter = 0; letter < 26; letter++) {
                if (auto found = seen.find(mask ^ (1 << letter)); found != seen.end()) {
                    pairs += found->second;
                }
            }
            seen[mask]++;
            for (int child : children[node]) {
                masks[child] = mask ^ (1 << (s[child] - 'a'));
                waiting.push(child);
            }
        }
        return pairs;
    }
};
