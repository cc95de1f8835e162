class Solution {
public:
    string baseNeg2(int n) {
        string digits;
        do {
            int digit = n & 1; // 0 or 1, even if n is negative
            digits.push_back('0' + digit);
            n = (n - digit) / -2;
        } while (n != 0);
        ranges::reverse(digits);
        return digits;
    }
};
