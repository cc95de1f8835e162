class Solution {
public:
    vector<vector<int>> combinationSum2(vector<int>& candidates, int target) {
        vector<int> sorted = candidates;
        ranges::sort(sorted);
        extend(sorted, 0, target);
        return combinations;
    }

private:
    vector<vector<int>> combinations;
    vector<int> chosen;

    // Backtracking: extends `chosen` with numbers from `start` on that add up to `left`.
    void extend(const vector<int>& sorted, int start, int left) {
        if (left == 0) {
            combinations.push_back(chosen);
        }
        for (int i = start; i < ssize(sorted) && sorted[i] <= left; i++) {
            if (i > start && sorted[i] == sorted[i - 1]) {
                continue; // skip duplicates at the same depth
            }
            chosen.push_back(sorted[i]);
            extend(sorted, i + 1, left - sorted[i]);
            chosen.pop_back();
        }
    }
};
