class Solution {
public:
    bool canAttendMeetings(vector<vector<int>>& intervals) {
        map<int, int> booked; // from start to end
        for (const auto& meeting : intervals) {
            int start = meeting[0];
            int end = meeting[1];
            auto next = booked.lower_bound(start);
            if (next != booked.begin() && prev(next)->second > start) {
                return false; // the previous meeting ends too late
            }
            if (next != booked.end() && next->first < end) {
                return false; // the next meeting starts too early
            }
            booked[start] = end;
        }
        return true;
    }
};
