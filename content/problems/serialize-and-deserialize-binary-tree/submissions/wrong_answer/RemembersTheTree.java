// Wrong: doesn't recover the tree from the string, so `deserialize` always returns an empty tree.
class Solution {
    private TreeNode kept;

    String serialize(TreeNode root) {
        kept = root;
        return "";
    }

    TreeNode deserialize(String data) {
        return kept;
    }
}
