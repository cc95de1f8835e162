class Solution {
public:
    int minCostConnectPoints(vector<vector<int>>& points) {
        vector<int> cost(points.size(), INT_MAX); // of each point's cheapest cable to the network
        vector<int> outside(points.size() - 1);
        iota(outside.begin(), outside.end(), 1);
        vector<int> newest = points[0];
        int total = 0;
        while (!outside.empty()) {
            for (int i : outside) {
                int cable = abs(points[i][0] - newest[0]) + abs(points[i][1] - newest[1]);
                cost[i] = min(cost[i], cable);
            }
            auto closest = ranges::min_element(outside, {}, [&](int i) { return cost[i]; });
            total += cost[*closest];
            newest = points[*closest];
            outside.erase(closest);
        }
        return total;
    }
};
