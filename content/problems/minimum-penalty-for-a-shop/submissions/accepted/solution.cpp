class Solution {
public:
    int bestClosingTime(string customers) {
        int saved = 0; // compared with closing at 0
        int mostSaved = 0;
        int best = 0;
        for (int hour = 0; hour < ssize(customers); hour++) {
            saved += customers[hour] == 'Y' ? 1 : -1;
            if (saved > mostSaved) {
                mostSaved = saved;
                best = hour + 1;
            }
        }
        return best;
    }
};
