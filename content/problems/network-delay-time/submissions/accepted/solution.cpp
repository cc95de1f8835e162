class Solution {
public:
    int networkDelayTime(vector<vector<int>>& times, int n, int k) {
        vector<vector<pair<int, int>>> leaving(n + 1);
        for (const auto& link : times) {
            leaving[link[0]].emplace_back(link[1], link[2]);
        }
        unordered_set<int> reached;
        using Arrival = pair<int, int>; // (time, node)
        priority_queue<Arrival, vector<Arrival>, greater<>> arrivals;
        arrivals.emplace(0, k);
        while (!arrivals.empty()) {
            auto [time, node] = arrivals.top();
            arrivals.pop();
            if (!reached.insert(node).second) {
                continue; // already reached earlier
            }
            if (ssize(reached) == n) {
                return time;
            }
            for (auto [next, delay] : leaving[node]) {
                arrivals.emplace(time + delay, next);
            }
        }
        return -1;
    }
};
