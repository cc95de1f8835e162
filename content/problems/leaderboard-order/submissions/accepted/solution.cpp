class Solution {
public:
    vector<int> leaderboard(vector<int>& points, vector<int>& seconds) {
        vector<int> players(points.size());
        iota(players.begin(), players.end(), 0);
        ranges::sort(players, {}, [&](int i) { return tuple(-points[i], seconds[i], i); });
        return players;
    }
};
