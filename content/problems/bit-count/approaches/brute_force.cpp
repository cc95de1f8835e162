class Solution {
public:
    int hammingWeight(long long n) {
        string digits = bitset<64>(n).to_string(); // two's complement, if n is negative
        int count = 0;
        for (char digit : digits) {
            if (digit == '1') {
                count++;
            }
        }
        return count;
    }
};
