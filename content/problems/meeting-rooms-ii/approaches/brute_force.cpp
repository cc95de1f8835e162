// Counts the meetings that take place at each start.
class Solution {
public:
    int minMeetingRooms(vector<vector<int>>& intervals) {
        int rooms = 0;
        for (const auto& meeting : intervals) {
            int time = meeting[0];
            int running = 0;
            for (const auto& other : intervals) {
                if (other[0] <= time && time < other[1]) {
                    running++;
                }
            }
            rooms = max(rooms, running);
        }
        return rooms;
    }
};
