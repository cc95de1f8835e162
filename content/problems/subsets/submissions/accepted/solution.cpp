class Solution {
public:
    vector<vector<int>> subsets(vector<int>& nums) {
        extend(nums, 0);
        return all;
    }

private:
    vector<vector<int>> all;
    vector<int> chosen;

    // Backtracking: adds `chosen` and all its extensions by numbers from `start` on.
    void extend(const vector<int>& nums, int start) {
        all.push_back(chosen);
        for (int i = start; i < ssize(nums); i++) {
            chosen.push_back(nums[i]);
            extend(nums, i + 1);
            chosen.pop_back();
        }
    }
};
