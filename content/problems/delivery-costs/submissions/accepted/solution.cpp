class Solution {
public:
    vector<int> deliveryCosts(int n, vector<vector<int>>& roads, int start) {
        vector<vector<pair<int, int>>> leaving(n);
        for (const auto& road : roads) {
            leaving[road[0]].emplace_back(road[1], road[2]);
        }

        vector<int> costs(n, -1);
        using Offer = pair<int, int>; // total, town
        priority_queue<Offer, vector<Offer>, greater<>> heap;
        heap.emplace(0, start);
        while (!heap.empty()) {
            auto [total, town] = heap.top();
            heap.pop();
            if (costs[town] != -1) {
                continue; // an outdated offer
            }
            costs[town] = total;
            for (auto [neighbor, cost] : leaving[town]) {
                heap.emplace(total + cost, neighbor);
            }
        }
        return costs;
    }
};
