import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;

// Wrong: visits the lowest-numbered node next instead of the one the signal reaches first.
class Solution {
    private record Arrival(int node, int time) {}

    int networkDelayTime(int[][] times, int n, int k) {
        Map<Integer, List<int[]>> leaving = new HashMap<>();
        for (int[] link : times) {
            leaving.computeIfAbsent(link[0], node -> new ArrayList<>()).add(link);
        }

        Set<Integer> reached = new HashSet<>();
        var arrivals = new PriorityQueue<Arrival>(Comparator.comparingInt(Arrival::node));
        arrivals.add(new Arrival(k, 0));
        while (!arrivals.isEmpty()) {
            Arrival arrival = arrivals.remove();
            if (!reached.add(arrival.node())) {
                continue;
            }
            if (reached.size() == n) {
                return arrival.time();
            }
            for (int[] link : leaving.getOrDefault(arrival.node(), List.of())) {
                arrivals.add(new Arrival(link[1], arrival.time() + link[2]));
            }
        }
        return -1;
    }
}
