class Solution {
public:
    int numDistinct(string s, string t) {
        // For each prefix of t. Unsigned, because counts that the answer doesn't use may overflow.
        vector<unsigned> ways(t.size() + 1);
        ways[0] = 1;
        for (char letter : s) {
            // From right to left, so that each way uses this letter at most once.
            for (int j = ssize(t) - 1; j >= 0; j--) {
                if (t[j] == letter) {
                    ways[j + 1] += ways[j];
                }
            }
        }
        return ways.back();
    }
};
