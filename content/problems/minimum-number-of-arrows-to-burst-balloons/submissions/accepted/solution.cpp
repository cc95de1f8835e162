class Solution {
public:
    int findMinArrowShots(vector<vector<int>>& points) {
        ranges::sort(points, {}, [](const auto& balloon) { return balloon[1]; });
        int arrows = 0;
        long long lastArrow = LLONG_MIN;
        for (const auto& balloon : points) {
            if (balloon[0] > lastArrow) {
                arrows++;
                lastArrow = balloon[1];
            }
        }
        return arrows;
    }
};
