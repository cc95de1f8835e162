class Solution {
public:
    vector<vector<int>> permute(vector<int>& nums) {
        vector<vector<int>> permutations;
        fill(nums, 0, permutations);
        return permutations;
    }

private:
    // The numbers before `position` are chosen, and the others are still available.
    static void fill(vector<int>& order, int position, vector<vector<int>>& permutations) {
        if (position == ssize(order)) {
            permutations.push_back(order);
        }
        for (int i = position; i < ssize(order); i++) {
            swap(order[position], order[i]);
            fill(order, position + 1, permutations);
            swap(order[position], order[i]);
        }
    }
};
