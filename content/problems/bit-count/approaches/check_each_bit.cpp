class Solution {
public:
    int hammingWeight(long long n) {
        int count = 0;
        for (uint64_t bits = n; bits != 0; bits >>= 1) { // unsigned, so that >> shifts in a 0
            count += bits & 1;
        }
        return count;
    }
};
