class Solution {
public:
    vector<int> nearestWarehouse(int n, vector<vector<int>>& roads, vector<int>& warehouses) {
        vector<vector<pair<int, int>>> leaving(n);
        for (const auto& road : roads) {
            leaving[road[0]].emplace_back(road[1], road[2]);
            leaving[road[1]].emplace_back(road[0], road[2]);
        }

        vector<int> distances(n, -1);
        using Offer = pair<int, int>; // total, town
        priority_queue<Offer, vector<Offer>, greater<>> heap;
        for (int town : warehouses) {
            heap.emplace(0, town);
        }
        while (!heap.empty()) {
            auto [total, town] = heap.top();
            heap.pop();
            if (distances[town] != -1) {
                continue; // an outdated offer
            }
            distances[town] = total;
            for (auto [neighbor, length] : leaving[town]) {
                heap.emplace(total + length, neighbor);
            }
        }
        return distances;
    }
};
