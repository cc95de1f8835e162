// Follow-up: compares each event with all booked ones.
class MyCalendar {
    vector<pair<int, int>> events;

public:
    bool book(int startTime, int endTime) {
        for (auto [start, end] : events) {
            if (startTime < end && start < endTime) return false;
        }
        events.push_back({startTime, endTime});
        return true;
    }
};
