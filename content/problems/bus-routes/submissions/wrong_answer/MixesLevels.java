import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;

// Wrong: doesn't count a transfer to a bus that comes later in `routes`.
class Solution {
    int numBusesToDestination(int[][] routes, int source, int target) {
        Set<Integer> reached = new HashSet<>(Set.of(source));
        for (int rides = 0; rides <= routes.length; rides++) {
            if (reached.contains(target)) {
                return rides;
            }
            for (int[] route : routes) {
                if (Arrays.stream(route).anyMatch(reached::contains)) {
                    Arrays.stream(route).forEach(reached::add);
                }
            }
        }
        return -1;
    }
}
