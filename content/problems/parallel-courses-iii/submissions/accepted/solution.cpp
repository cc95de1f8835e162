class Solution {
public:
    int minimumTime(int n, vector<vector<int>>& relations, vector<int>& time) {
        vector<vector<int>> dependents(n);
        vector<int> waitingFor(n);
        for (const auto& relation : relations) {
            dependents[relation[0] - 1].push_back(relation[1] - 1);
            waitingFor[relation[1] - 1]++;
        }
        queue<int> ready;
        for (int course = 0; course < n; course++) {
            if (waitingFor[course] == 0) {
                ready.push(course);
            }
        }
        vector<int> start(n);
        int latest = 0;
        while (!ready.empty()) {
            int course = ready.front();
            ready.pop();
            int finish = start[course] + time[course];
            latest = max(latest, finish);
            for (int later : dependents[course]) {
                start[later] = max(start[later], finish);
                if (--waitingFor[later] == 0) {
                    ready.push(later);
                }
            }
        }
        return latest;
    }
};
