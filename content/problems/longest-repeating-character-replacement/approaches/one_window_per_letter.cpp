class Solution {
public:
    int characterReplacement(string s, int k) {
        int longest = 0;
        for (char kept = 'A'; kept <= 'Z'; kept++) {
            int replaced = 0;
            int start = 0;
            for (int end = 0; end < ssize(s); end++) {
                if (s[end] != kept) {
                    replaced++;
                }
                while (replaced > k) {
                    if (s[start] != kept) {
                        replaced--;
                    }
                    start++;
                }
                longest = max(longest, end - start + 1);
            }
        }
        return longest;
    }
};
