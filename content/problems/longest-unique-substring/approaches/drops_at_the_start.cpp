class Solution {
public:
    int lengthOfLongestSubstring(string s) {
        unordered_set<char> inRun;
        int start = 0;
        int longest = 0;
        for (int end = 0; end < ssize(s); end++) {
            while (inRun.contains(s[end])) {
                inRun.erase(s[start]);
                start++;
            }
            inRun.insert(s[end]);
            longest = max(longest, end - start + 1);
        }
        return longest;
    }
};
