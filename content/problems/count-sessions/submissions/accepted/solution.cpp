class Solution {
public:
    int countSessions(vector<int>& times, int timeout) {
        ranges::sort(times);
        int sessions = 1;
        for (int i = 1; i < ssize(times); i++) {
            if (times[i] - times[i - 1] > timeout) {
                sessions++;
            }
        }
        return sessions;
    }
};
