class Solution {
public:
    int characterReplacement(string s, int k) {
        int longest = 0;
        for (int start = 0; start < ssize(s); start++) {
            int counts[26] = {};
            int most = 0;
            for (int end = start; end < ssize(s); end++) {
                int letter = s[end] - 'A';
                counts[letter]++;
                most = max(most, counts[letter]);
                int length = end - start + 1;
                if (length - most > k) {
                    break;
                }
                longest = max(longest, length);
            }
        }
        return longest;
    }
};
