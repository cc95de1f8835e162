import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;

// Wrong: only measures the distance to the first warehouse in the list.
class Solution {
    private record Road(int to, int length) {}

    private record Offer(int town, int total) {}

    int[] nearestWarehouse(int n, int[][] roads, int[] warehouses) {
        Map<Integer, List<Road>> leaving = new HashMap<>();
        for (int[] road : roads) {
            leaving.computeIfAbsent(road[0], _ -> new ArrayList<>())
                    .add(new Road(road[1], road[2]));
            leaving.computeIfAbsent(road[1], _ -> new ArrayList<>())
                    .add(new Road(road[0], road[2]));
        }

        int[] distances = new int[n];
        Arrays.fill(distances, -1);
        var heap = new PriorityQueue<Offer>(Comparator.comparingInt(Offer::total));
        heap.add(new Offer(warehouses[0], 0));
        while (!heap.isEmpty()) {
            Offer offer = heap.remove();
            if (distances[offer.town()] != -1) {
                continue; // an outdated offer
            }
            distances[offer.town()] = offer.total();
            for (Road road : leaving.getOrDefault(offer.town(), List.of())) {
                heap.add(new Offer(road.to(), offer.total() + road.length()));
            }
        }
        return distances;
    }
}
