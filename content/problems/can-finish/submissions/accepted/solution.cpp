class Solution {
public:
    bool canFinish(int jobs, vector<vector<int>>& dependencies) {
        vector<vector<int>> required(jobs); // prerequisites that are still to visit
        for (const auto& pair : dependencies) {
            required[pair[0]].push_back(pair[1]);
        }
        enum State { NEW, OPEN, FINISHED }; // OPEN: on the current path
        vector<State> states(jobs, NEW);
        // Depth-first search with an explicit stack, because a chain may have 100,000 jobs.
        for (int start = 0; start < jobs; start++) {
            vector<int> path = {start};
            while (!path.empty()) {
                int job = path.back();
                states[job] = OPEN;
                if (required[job].empty()) {
                    states[job] = FINISHED;
                    path.pop_back();
                    continue;
                }
                int next = required[job].back();
                required[job].pop_back();
                if (states[next] == OPEN) {
                    return false;
                }
                if (states[next] == NEW) {
                    path.push_back(next);
                }
            }
        }
        return true;
    }
};
