import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

// Wrong: follows each edge in only one direction.
class Solution {
    int countComponents(int n, int[][] edges) {
        List<List<Integer>> linked = new ArrayList<>();
        for (int account = 0; account < n; account++) {
            linked.add(new ArrayList<>());
        }
        for (int[] link : edges) {
            linked.get(link[0]).add(link[1]);
        }
        boolean[] seen = new boolean[n];
        int people = 0;
        for (int account = 0; account < n; account++) {
            if (seen[account]) {
                continue;
            }
            people++;
            Deque<Integer> open = new ArrayDeque<>(List.of(account));
            while (!open.isEmpty()) {
                int next = open.pop();
                if (!seen[next]) {
                    seen[next] = true;
                    open.addAll(linked.get(next));
                }
            }
        }
        return people;
    }
}
