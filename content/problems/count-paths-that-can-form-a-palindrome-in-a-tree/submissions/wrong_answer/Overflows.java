// Wrong: counts pairs in a 32-bit integer, which overflows.
import java.util.*;

class Solution {
    long countPalindromePaths(List<Integer> parent, String s) {
        Map<Integer, List<Integer>> children = new HashMap<>();
        for (int node = 0; node < parent.size(); node++) {
            children.computeIfAbsent(parent.get(node), key -> new ArrayList<>()).add(node);
        }
        int[] masks = new int[parent.size()];
        Map<Integer, Integer> seen = new HashMap<>();
        Queue<Integer> queue = new ArrayDeque<>(children.get(-1)); // just the root
        int pairs = 0;
        while (!queue.isEmpty()) {
            int node = queue.remove();
            int mask = masks[node];
            pairs += seen.getOrDefault(mask, 0);
            for (char letter = 'a'; letter <= 'z'; letter++) {
                pairs += seen.getOrDefault(mask ^ (1 << (letter - 'a')), 0);
            }
            seen.merge(mask, 1, Integer::sum);
            for (int child : children.getOrDefault(node, List.of())) {
                masks[child] = mask ^ (1 << (s.charAt(child) - 'a'));
                queue.add(child);
            }
        }
        return pairs;
    }
}
