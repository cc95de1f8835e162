class Solution {
public:
    int numBusesToDestination(vector<vector<int>>& routes, int source, int target) {
        unordered_map<int, vector<int>> busesAt;
        for (int bus = 0; bus < ssize(routes); bus++) {
            for (int stop : routes[bus]) {
                busesAt[stop].push_back(bus);
            }
        }
        vector<bool> taken(routes.size());
        vector<int> stops{source};
        for (int rides = 0; !stops.empty(); rides++) {
            vector<int> nextStops;
            for (int stop : stops) {
                if (stop == target) {
                    return rides;
                }
                for (int bus : busesAt[stop]) {
                    if (!taken[bus]) {
                        taken[bus] = true;
                        nextStops.insert(nextStops.end(), routes[bus].begin(), routes[bus].end());
                    }
                }
                busesAt[stop].clear(); // expand each stop only once
            }
            stops = move(nextStops);
        }
        return -1;
    }
};
