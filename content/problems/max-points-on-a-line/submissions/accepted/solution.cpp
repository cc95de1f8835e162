class Solution {
public:
    int maxPoints(vector<vector<int>>& points) {
        int best = 1;
        for (int i = 0; i < ssize(points); i++) {
            const auto& anchor = points[i];
            unordered_map<long long, int> counts;
            for (int j = i + 1; j < ssize(points); j++) {
                int dx = points[j][0] - anchor[0];
                int dy = points[j][1] - anchor[1];
                int divisor = signedGcd(dx, dy);
                // A pair has no standard hash, so pack both numbers into one key.
                long long direction = (dx / divisor) * (1LL << 32) + dy / divisor;
                best = max(best, ++counts[direction] + 1);
            }
        }
        return best;
    }

private:
    // Negating both arguments negates the result, so opposite steps reduce to the same direction.
    static int signedGcd(int a, int b) {
        return b == 0 ? a : signedGcd(b, a % b);
    }
};
