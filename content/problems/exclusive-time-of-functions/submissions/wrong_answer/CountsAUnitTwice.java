import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

// Wrong: charges an inner call's last time unit to its caller as well.
class Solution {
    int[] exclusiveTime(int n, List<String> logs) {
        int[] totals = new int[n];
        Deque<Integer> stack = new ArrayDeque<>();
        int previous = 0;
        for (String log : logs) {
            String[] fields = log.split(":");
            boolean starts = fields[1].equals("start");
            int now = Integer.parseInt(fields[2]) + (starts ? 0 : 1);
            if (!stack.isEmpty()) {
                totals[stack.peek()] += now - previous;
            }
            previous = Integer.parseInt(fields[2]);
            if (starts) {
                stack.push(Integer.parseInt(fields[0]));
            } else {
                stack.pop();
            }
        }
        return totals;
    }
}
