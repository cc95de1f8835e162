class Solution {
public:
    vector<string> findItinerary(vector<vector<string>>& tickets) {
        unordered_map<string, priority_queue<string, vector<string>, greater<>>> destinations;
        for (const auto& ticket : tickets) {
            destinations[ticket[0]].push(ticket[1]);
        }
        vector<string> path{"JFK"};
        vector<string> trip;
        while (!path.empty()) {
            auto& unused = destinations[path.back()];
            if (unused.empty()) {
                trip.push_back(path.back());
                path.pop_back();
            } else {
                path.push_back(unused.top());
                unused.pop();
            }
        }
        ranges::reverse(trip);
        return trip;
    }
};
