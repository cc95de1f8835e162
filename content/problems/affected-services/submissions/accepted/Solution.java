import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

class Solution {
    int countAffected(int n, int[][] calls, int broken) {
        List<List<Integer>> callers = new ArrayList<>();
        for (int service = 0; service < n; service++) {
            callers.add(new ArrayList<>());
        }
        for (int[] call : calls) {
            callers.get(call[1]).add(call[0]);
        }
        boolean[] seen = new boolean[n];
        seen[broken] = true;
        Deque<Integer> stack = new ArrayDeque<>();
        stack.push(broken);
        int affected = 0;
        while (!stack.isEmpty()) {
            int service = stack.pop();
            affected++;
            for (int caller : callers.get(service)) {
                if (!seen[caller]) {
                    seen[caller] = true;
                    stack.push(caller);
                }
            }
        }
        return affected;
    }
}
