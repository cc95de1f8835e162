class Solution {
public:
    vector<vector<int>> combine(int n, int k) {
        vector<vector<int>> combinations;
        vector<int> chosen;
        choose(n, k, chosen, combinations);
        return combinations;
    }

private:
    void choose(int limit, int needed, vector<int>& chosen, vector<vector<int>>& combinations) {
        if (needed == 0) {
            combinations.emplace_back(chosen.rbegin(), chosen.rend());
            return;
        }
        // A smaller value wouldn't leave enough numbers below it.
        for (int value = needed; value <= limit; value++) {
            chosen.push_back(value);
            choose(value - 1, needed - 1, chosen, combinations);
            chosen.pop_back();
        }
    }
};
