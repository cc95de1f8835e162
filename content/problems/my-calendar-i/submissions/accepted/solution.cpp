class MyCalendar {
public:
    bool book(int startTime, int endTime) {
        auto later = endByStart.lower_bound(endTime);
        if (later != endByStart.begin() && prev(later)->second > startTime) {
            return false;
        }
        endByStart[startTime] = endTime;
        return true;
    }

private:
    map<int, int> endByStart;
};
