class Solution {
public:
    int shortestTour(vector<vector<int>>& dist) {
        constexpr int UNKNOWN = INT_MAX / 2; // may be added to
        int n = ssize(dist);
        // Held-Karp: shortest[set][last] is the shortest path from city 0 through the set to last.
        vector shortest(1 << n, vector<int>(n, UNKNOWN));
        shortest[1][0] = 0;
        for (int set = 1; set < (1 << n); set++) {
            for (int last = 0; last < n; last++) {
                if (shortest[set][last] == UNKNOWN) {
                    continue;
                }
                for (int next = 0; next < n; next++) {
                    if ((set & (1 << next)) == 0) {
                        int& longer = shortest[set | (1 << next)][next];
                        longer = min(longer, shortest[set][last] + dist[last][next]);
                    }
                }
            }
        }
        int tour = UNKNOWN;
        for (int last = 0; last < n; last++) {
            tour = min(tour, shortest.back()[last] + dist[last][0]);
        }
        return tour;
    }
};
