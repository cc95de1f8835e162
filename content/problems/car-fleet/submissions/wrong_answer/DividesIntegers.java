import java.util.Comparator;
import java.util.stream.IntStream;

// Wrong: rounds arrival times down to whole hours.
class Solution {
    int carFleet(int target, int[] position, int[] speed) {
        int[] times =
                IntStream.range(0, position.length)
                        .boxed()
                        .sorted(Comparator.comparing(car -> -position[car]))
                        .mapToInt(car -> (target - position[car]) / speed[car])
                        .toArray();
        int fleets = 0;
        int latest = -1;
        for (int time : times) {
            if (time > latest) {
                fleets++;
                latest = time;
            }
        }
        return fleets;
    }
}
