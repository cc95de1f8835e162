// Wrong: mixes inclusive and exclusive bounds, so it drops the last value of each left half.
class Solution {
    TreeNode sortedArrayToBST(int[] nums) {
        return build(nums, 0, nums.length);
    }

    private static TreeNode build(int[] nums, int first, int end) {
        if (first >= end) {
            return null;
        }
        int middle = (first + end) / 2;
        TreeNode node = new TreeNode(nums[middle]);
        node.left = build(nums, first, middle - 1);
        node.right = build(nums, middle + 1, end);
        return node;
    }
}
