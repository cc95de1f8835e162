import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;

class Solution {
    private record Road(int to, int cost) {}

    private record Offer(int town, int total) {}

    int[] deliveryCosts(int n, int[][] roads, int start) {
        Map<Integer, List<Road>> leaving = new HashMap<>();
        for (int[] road : roads) {
            leaving.computeIfAbsent(road[0], _ -> new ArrayList<>())
                    .add(new Road(road[1], road[2]));
        }

        int[] costs = new int[n];
        Arrays.fill(costs, -1);
        var heap = new PriorityQueue<Offer>(Comparator.comparingInt(Offer::total));
        heap.add(new Offer(start, 0));
        while (!heap.isEmpty()) {
            Offer offer = heap.remove();
            if (costs[offer.town()] != -1) {
                continue; // an outdated offer
            }
            costs[offer.town()] = offer.total();
            for (Road road : leaving.getOrDefault(offer.town(), List.of())) {
                heap.add(new Offer(road.to(), offer.total() + road.cost()));
            }
        }
        return costs;
    }
}
