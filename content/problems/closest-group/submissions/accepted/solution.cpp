class Solution {
public:
    int smallestSpread(vector<int>& ratings, int k) {
        ranges::sort(ratings);
        int best = INT_MAX;
        for (int i = 0; i + k <= ssize(ratings); i++) {
            best = min(best, ratings[i + k - 1] - ratings[i]);
        }
        return best;
    }
};
