class Solution {
public:
    TreeNode* sortedArrayToBST(vector<int>& nums) {
        return build(nums, 0, ssize(nums) - 1);
    }

private:
    // Builds a tree from the numbers at the indices from `first` to `last`.
    static TreeNode* build(const vector<int>& nums, int first, int last) {
        if (first > last) {
            return nullptr;
        }
        int middle = (first + last) / 2;
        auto* node = new TreeNode(nums[middle]);
        node->left = build(nums, first, middle - 1);
        node->right = build(nums, middle + 1, last);
        return node;
    }
};
