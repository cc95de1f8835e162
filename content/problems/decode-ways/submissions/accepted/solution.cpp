class Solution {
public:
    int numDecodings(string s) {
        long long previous = 1; // ways for the digits before the last one
        long long ways = s[0] == '0' ? 0 : 1; // ways for the digits so far
        for (int i = 1; i < ssize(s); i++) {
            int digit = s[i] - '0';
            int pair = 10 * (s[i - 1] - '0') + digit;
            long long next = digit == 0 ? 0 : ways;
            if (pair >= 10 && pair <= 26) {
                next += previous;
            }
            previous = ways;
            ways = next;
        }
        return ways;
    }
};
