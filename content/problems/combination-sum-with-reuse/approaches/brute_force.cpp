// Stores the combinations for each sum, one candidate after the other.
class Solution {
public:
    vector<vector<int>> combinationSum(vector<int>& candidates, int target) {
        vector<vector<vector<int>>> bySum(target + 1);
        bySum[0].push_back({});
        for (int candidate : candidates) {
            for (int sum = candidate; sum <= target; sum++) {
                for (const auto& smaller : bySum[sum - candidate]) {
                    vector<int> combination = smaller;
                    combination.push_back(candidate);
                    bySum[sum].push_back(std::move(combination));
                }
            }
        }
        return bySum[target];
    }
};
