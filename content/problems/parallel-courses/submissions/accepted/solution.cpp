class Solution {
public:
    int minimumSemesters(int n, vector<vector<int>>& relations) {
        vector<vector<int>> unlocks(n + 1);
        vector<int> missing(n + 1);
        for (const auto& relation : relations) {
            unlocks[relation[0]].push_back(relation[1]);
            missing[relation[1]]++;
        }
        vector<int> ready;
        for (int course = 1; course <= n; course++) {
            if (missing[course] == 0) {
                ready.push_back(course);
            }
        }
        int semesters = 0;
        int taken = 0;
        while (!ready.empty()) {
            semesters++;
            taken += ssize(ready);
            vector<int> upcoming;
            for (int course : ready) {
                for (int after : unlocks[course]) {
                    if (--missing[after] == 0) {
                        upcoming.push_back(after);
                    }
                }
            }
            ready = std::move(upcoming);
        }
        return taken == n ? semesters : -1;
    }
};
