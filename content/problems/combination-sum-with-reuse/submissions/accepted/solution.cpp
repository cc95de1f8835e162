class Solution {
public:
    vector<vector<int>> combinationSum(vector<int>& candidates, int target) {
        extend(candidates, 0, target);
        return combinations;
    }

private:
    vector<vector<int>> combinations;
    vector<int> chosen;

    // Backtracking: extends `chosen` by candidates from `start` on that add up to `left`.
    void extend(const vector<int>& candidates, int start, int left) {
        if (left == 0) {
            combinations.push_back(chosen);
        }
        for (int i = start; i < ssize(candidates); i++) {
            if (candidates[i] <= left) {
                chosen.push_back(candidates[i]);
                extend(candidates, i, left - candidates[i]); // i, because it can be used again
                chosen.pop_back();
            }
        }
    }
};
