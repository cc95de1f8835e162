class Solution {
public:
    int minMeetingRooms(vector<vector<int>>& intervals) {
        ranges::sort(intervals); // by start
        // For each room, when its last meeting ends.
        priority_queue<int, vector<int>, greater<int>> ends;
        for (const auto& meeting : intervals) {
            if (!ends.empty() && ends.top() <= meeting[0]) {
                ends.pop(); // reuse that room
            }
            ends.push(meeting[1]);
        }
        return ends.size();
    }
};
