import java.util.LinkedList;
import java.util.Queue;
import java.util.StringJoiner;
import java.util.StringTokenizer;

class Solution {
    String serialize(TreeNode root) {
        var parts = new StringJoiner(" ");
        Queue<TreeNode> queue = new LinkedList<>(); // an ArrayDeque can't hold null
        queue.add(root);
        while (!queue.isEmpty()) {
            TreeNode node = queue.remove();
            if (node != null) {
                parts.add(String.valueOf(node.val));
                queue.add(node.left);
                queue.add(node.right);
            } else {
                parts.add("#");
            }
        }
        return parts.toString();
    }

    TreeNode deserialize(String data) {
        var parts = new StringTokenizer(data);
        TreeNode root = nextNode(parts);
        Queue<TreeNode> queue = new LinkedList<>();
        queue.add(root);
        while (!queue.isEmpty()) {
            TreeNode node = queue.remove();
            if (node != null) {
                node.left = nextNode(parts);
                node.right = nextNode(parts);
                queue.add(node.left);
                queue.add(node.right);
            }
        }
        return root;
    }

    private static TreeNode nextNode(StringTokenizer parts) {
        String part = parts.nextToken();
        return part.equals("#") ? null : new TreeNode(Integer.parseInt(part));
    }
}
