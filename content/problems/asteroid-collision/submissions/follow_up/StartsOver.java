import java.util.ArrayList;
import java.util.List;

// Follow-up: searches from the start again after each collision.
class Solution {
    int[] asteroidCollision(int[] asteroids) {
        List<Integer> left = new ArrayList<>();
        for (int asteroid : asteroids) {
            left.add(asteroid);
        }
        int i = 0;
        while (i + 1 < left.size()) {
            int first = left.get(i);
            int second = left.get(i + 1);
            if (first > 0 && second < 0) {
                if (first >= -second) {
                    left.remove(i + 1);
                }
                if (first <= -second) {
                    left.remove(i);
                }
                i = 0;
            } else {
                i++;
            }
        }
        return left.stream().mapToInt(Integer::intValue).toArray();
    }
}
