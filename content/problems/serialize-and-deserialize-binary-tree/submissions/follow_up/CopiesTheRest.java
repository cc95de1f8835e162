// Follow-up: cuts each value off the front, which copies the rest of the string.
class Solution {
    private String rest;

    String serialize(TreeNode root) {
        var text = new StringBuilder();
        write(root, text);
        return text.toString();
    }

    private void write(TreeNode node, StringBuilder text) {
        if (node == null) {
            text.append("# ");
            return;
        }
        text.append(node.val).append(' ');
        write(node.left, text);
        write(node.right, text);
    }

    TreeNode deserialize(String data) {
        rest = data;
        return read();
    }

    private TreeNode read() {
        int space = rest.indexOf(' ');
        String part = rest.substring(0, space);
        rest = rest.substring(space + 1);
        if (part.equals("#")) {
            return null;
        }
        var node = new TreeNode(Integer.parseInt(part));
        node.left = read();
        node.right = read();
        return node;
    }
}
