class Solution {
public:
    int longestBreak(vector<vector<int>>& meetings) {
        ranges::sort(meetings); // by start
        int busyUntil = meetings[0][0];
        int longest = 0;
        for (const auto& meeting : meetings) {
            longest = max(longest, meeting[0] - busyUntil);
            busyUntil = max(busyUntil, meeting[1]);
        }
        return longest;
    }
};
