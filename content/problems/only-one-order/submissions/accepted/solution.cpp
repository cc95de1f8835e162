class Solution {
public:
    bool hasOnlyOneOrder(int n, vector<vector<int>>& dependencies) {
        vector<vector<int>> unlocks(n);
        vector<int> indegree(n);
        for (auto& pair : dependencies) {
            unlocks[pair[1]].push_back(pair[0]);
            indegree[pair[0]]++;
        }
        queue<int> ready;
        for (int job = 0; job < n; job++) {
            if (indegree[job] == 0) {
                ready.push(job);
            }
        }
        while (!ready.empty()) {
            if (ready.size() > 1) {
                return false;
            }
            int job = ready.front();
            ready.pop();
            for (int later : unlocks[job]) {
                indegree[later]--;
                if (indegree[later] == 0) {
                    ready.push(later);
                }
            }
        }
        return true;
    }
};
