class Solution {
public:
    vector<int> countBits(int n) {
        vector<int> counts(n + 1);
        for (int i = 0; i <= n; i++) {
            counts[i] = count(i);
        }
        return counts;
    }

private:
    // The number of 1 bits in i.
    static int count(int i) {
        if (i == 0) {
            return 0;
        }
        return count(i >> 1) + (i & 1);
    }
};
