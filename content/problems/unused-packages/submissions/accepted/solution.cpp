class Solution {
public:
    int countRemoved(int n, vector<vector<int>>& dependencies, vector<int>& pinned) {
        vector<vector<int>> needs(n);
        vector<int> users(n);
        for (auto& pair : dependencies) {
            needs[pair[0]].push_back(pair[1]);
            users[pair[1]]++;
        }
        for (int pkg : pinned) {
            users[pkg]++; // a user that never goes away
        }
        queue<int> unused;
        for (int pkg = 0; pkg < n; pkg++) {
            if (users[pkg] == 0) {
                unused.push(pkg);
            }
        }
        int removed = 0;
        while (!unused.empty()) {
            removed++;
            int pkg = unused.front();
            unused.pop();
            for (int required : needs[pkg]) {
                users[required]--;
                if (users[required] == 0) {
                    unused.push(required);
                }
            }
        }
        return removed;
    }
};
