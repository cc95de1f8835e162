import java.util.ArrayDeque;
import java.util.Deque;

// Wrong: lets a left-moving asteroid survive a collision with one of the same size.
class Solution {
    int[] asteroidCollision(int[] asteroids) {
        Deque<Integer> survivors = new ArrayDeque<>();
        for (int asteroid : asteroids) {
            while (asteroid < 0
                    && !survivors.isEmpty()
                    && survivors.peek() > 0
                    && survivors.peek() <= -asteroid) {
                survivors.pop();
            }
            if (asteroid > 0 || survivors.isEmpty() || survivors.peek() < 0) {
                survivors.push(asteroid);
            }
        }
        return survivors.reversed().stream().mapToInt(Integer::intValue).toArray();
    }
}
