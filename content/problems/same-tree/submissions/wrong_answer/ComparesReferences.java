// Wrong: treats two equal trees as different unless both are empty.
class Solution {
    boolean isSameTree(TreeNode p, TreeNode q) {
        return p == q;
    }
}
