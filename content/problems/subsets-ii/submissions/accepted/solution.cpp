class Solution {
public:
    vector<vector<int>> subsetsWithDup(vector<int>& nums) {
        ranges::sort(nums);
        extend(nums, 0);
        return subsets;
    }

private:
    vector<vector<int>> subsets;
    vector<int> chosen;

    // Backtracking: adds `chosen` and all its extensions by numbers from `start` on.
    void extend(const vector<int>& sorted, int start) {
        subsets.push_back(chosen);
        for (int i = start; i < ssize(sorted); i++) {
            if (i > start && sorted[i] == sorted[i - 1]) {
                continue; // skip duplicates at the same level
            }
            chosen.push_back(sorted[i]);
            extend(sorted, i + 1);
            chosen.pop_back();
        }
    }
};
