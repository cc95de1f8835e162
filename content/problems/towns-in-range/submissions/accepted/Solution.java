import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;

class Solution {
    private record Road(int to, int length) {}

    private record Offer(int town, int total) {}

    int townsInRange(int n, int[][] roads, int start, int limit) {
        Map<Integer, List<Road>> leaving = new HashMap<>();
        for (int[] road : roads) {
            leaving.computeIfAbsent(road[0], _ -> new ArrayList<>())
                    .add(new Road(road[1], road[2]));
            leaving.computeIfAbsent(road[1], _ -> new ArrayList<>())
                    .add(new Road(road[0], road[2]));
        }

        Set<Integer> reached = new HashSet<>();
        var heap = new PriorityQueue<Offer>(Comparator.comparingInt(Offer::total));
        heap.add(new Offer(start, 0));
        while (!heap.isEmpty()) {
            Offer offer = heap.remove();
            if (!reached.add(offer.town())) {
                continue; // an outdated offer
            }
            for (Road road : leaving.getOrDefault(offer.town(), List.of())) {
                int total = offer.total() + road.length();
                if (total <= limit) {
                    heap.add(new Offer(road.to(), total));
                }
            }
        }
        return reached.size();
    }
}
