class Solution {
public:
    int townsInRange(int n, vector<vector<int>>& roads, int start, int limit) {
        vector<vector<pair<int, int>>> leaving(n);
        for (const auto& road : roads) {
            leaving[road[0]].emplace_back(road[1], road[2]);
            leaving[road[1]].emplace_back(road[0], road[2]);
        }

        unordered_set<int> reached;
        using Offer = pair<int, int>; // total, town
        priority_queue<Offer, vector<Offer>, greater<>> heap;
        heap.emplace(0, start);
        while (!heap.empty()) {
            auto [total, town] = heap.top();
            heap.pop();
            if (reached.contains(town)) {
                continue; // an outdated offer
            }
            reached.insert(town);
            for (auto [neighbor, length] : leaving[town]) {
                if (total + length <= limit) {
                    heap.emplace(total + length, neighbor);
                }
            }
        }
        return ssize(reached);
    }
};
