class Solution {
public:
    int lengthOfLongestSubstring(string s) {
        size_t longest = 0;
        for (int start = 0; start < ssize(s); start++) {
            unordered_set<char> seen;
            for (int end = start; end < ssize(s); end++) {
                if (seen.contains(s[end])) {
                    break;
                }
                seen.insert(s[end]);
            }
            longest = max(longest, seen.size());
        }
        return longest;
    }
};
