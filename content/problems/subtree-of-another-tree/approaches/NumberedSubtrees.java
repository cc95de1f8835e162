import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

class Solution {
    /// A node's value and the numbers of both children.
    private record Key(int value, int left, int right) {}

    boolean isSubtree(TreeNode root, TreeNode subRoot) {
        Map<Key, Integer> numbers = new HashMap<>();
        int wanted = numberAll(subRoot, numbers).get(subRoot);
        return numberAll(root, numbers).containsValue(wanted);
    }

    /// Numbers all subtrees, so that equal ones get the same number.
    private static Map<TreeNode, Integer> numberAll(TreeNode root, Map<Key, Integer> numbers) {
        List<TreeNode> nodes = new ArrayList<>(List.of(root)); // parents before their children
        for (int i = 0; i < nodes.size(); i++) {
            TreeNode node = nodes.get(i);
            if (node.left != null) {
                nodes.add(node.left);
            }
            if (node.right != null) {
                nodes.add(node.right);
            }
        }
        Map<TreeNode, Integer> number = new HashMap<>();
        number.put(null, 0);
        for (TreeNode node : nodes.reversed()) {
            var key = new Key(node.val, number.get(node.left), number.get(node.right));
            numbers.putIfAbsent(key, numbers.size() + 1);
            number.put(node, numbers.get(key));
        }
        return number;
    }
}
