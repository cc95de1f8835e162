class Solution {
public:
    long long networkDelay(int nodes, vector<vector<int>>& links, int source) {
        constexpr long long NEVER = LLONG_MAX;
        vector<vector<pair<int, int>>> leaving(nodes);
        for (const auto& link : links) {
            leaving[link[0]].emplace_back(link[1], link[2]);
        }
        vector<long long> earliest(nodes, NEVER); // shortest distances so far, up to 10^14
        earliest[source] = 0;
        using Arrival = pair<long long, int>; // (time, node)
        priority_queue<Arrival, vector<Arrival>, greater<>> arrivals;
        arrivals.emplace(0, source);
        while (!arrivals.empty()) {
            auto [time, node] = arrivals.top();
            arrivals.pop();
            if (time > earliest[node]) {
                continue; // outdated: there's a shorter path
            }
            for (auto [next, delay] : leaving[node]) {
                if (time + delay < earliest[next]) {
                    earliest[next] = time + delay;
                    arrivals.emplace(earliest[next], next);
                }
            }
        }
        long long last = ranges::max(earliest);
        return last == NEVER ? -1 : last;
    }
};
