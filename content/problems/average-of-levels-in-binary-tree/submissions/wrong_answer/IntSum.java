import java.util.ArrayList;
import java.util.List;

// Wrong: sums each level in a 32-bit integer, which overflows.
class Solution {
    List<Double> averageOfLevels(TreeNode root) {
        List<Double> averages = new ArrayList<>();
        List<TreeNode> level = List.of(root);
        while (!level.isEmpty()) {
            int sum = 0;
            List<TreeNode> children = new ArrayList<>();
            for (TreeNode node : level) {
                sum += node.val;
                if (node.left != null) {
                    children.add(node.left);
                }
                if (node.right != null) {
                    children.add(node.right);
                }
            }
            averages.add((double) sum / level.size());
            level = children;
        }
        return averages;
    }
}
