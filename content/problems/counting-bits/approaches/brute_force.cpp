class Solution {
public:
    vector<int> countBits(int n) {
        vector<int> counts(n + 1);
        for (int i = 0; i <= n; i++) {
            for (int rest = i; rest > 0; rest >>= 1) {
                counts[i] += rest & 1;
            }
        }
        return counts;
    }
};
