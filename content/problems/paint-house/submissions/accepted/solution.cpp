class Solution {
public:
    int minCost(vector<vector<int>>& costs) {
        array<int, 3> best{};
        for (const auto& cost : costs) {
            int red = cost[0] + min(best[1], best[2]);
            int blue = cost[1] + min(best[0], best[2]);
            int green = cost[2] + min(best[0], best[1]);
            best = {red, blue, green};
        }
        return ranges::min(best);
    }
};
