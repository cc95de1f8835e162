import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;

class Solution {
    TreeNode buildTree(int[] preorder, int[] inorder) {
        int n = preorder.length;
        TreeNode root = new TreeNode(preorder[0]);
        int split = 1; // where the right subtree starts in both lists
        while (!valuesFrom(preorder, split).equals(valuesFrom(inorder, split))) {
            split++;
        }
        if (split > 1) {
            root.left =
                    buildTree(
                            Arrays.copyOfRange(preorder, 1, split),
                            Arrays.copyOfRange(inorder, 0, split - 1));
        }
        if (split < n) {
            root.right =
                    buildTree(
                            Arrays.copyOfRange(preorder, split, n),
                            Arrays.copyOfRange(inorder, split, n));
        }
        return root;
    }

    private static Set<Integer> valuesFrom(int[] order, int start) {
        Set<Integer> values = new HashSet<>();
        for (int i = start; i < order.length; i++) {
            values.add(order[i]);
        }
        return values;
    }
}
