import java.util.ArrayList;
import java.util.List;

// Wrong: removes a node as soon as either child is missing, instead of waiting until both are.
class Solution {
    List<List<Integer>> findLeaves(TreeNode root) {
        List<List<Integer>> rounds = new ArrayList<>();
        collect(root, rounds);
        return rounds;
    }

    private static int collect(TreeNode node, List<List<Integer>> rounds) {
        if (node == null) {
            return -1;
        }
        int height = 1 + Math.min(collect(node.left, rounds), collect(node.right, rounds));
        if (height == rounds.size()) {
            rounds.add(new ArrayList<>());
        }
        rounds.get(height).add(node.val);
        return height;
    }
}
