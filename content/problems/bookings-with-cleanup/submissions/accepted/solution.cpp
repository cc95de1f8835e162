class Solution {
public:
    int maxBookings(vector<vector<int>>& requests, int cleanup) {
        ranges::sort(requests, {}, [](const auto& request) { return request[1]; });
        int readyAt = 0, accepted = 0;
        for (const auto& request : requests) {
            if (request[0] >= readyAt) {
                accepted++;
                readyAt = request[1] + cleanup;
            }
        }
        return accepted;
    }
};
