import java.util.ArrayDeque;
import java.util.Deque;

// Wrong: visits pending nodes first in, first out, so it returns a node before its left child.
class BSTIterator {
    private final Deque<TreeNode> stack = new ArrayDeque<>();

    BSTIterator(TreeNode root) {
        pushLeftEdge(root);
    }

    int next() {
        TreeNode node = stack.pop();
        pushLeftEdge(node.right);
        return node.val;
    }

    boolean hasNext() {
        return !stack.isEmpty();
    }

    private void pushLeftEdge(TreeNode top) {
        for (TreeNode node = top; node != null; node = node.left) {
            stack.add(node);
        }
    }
}
