import java.util.ArrayDeque;
import java.util.Deque;

// Wrong: shrinks the surviving asteroid by the size of the one it destroys.
class Solution {
    int[] asteroidCollision(int[] asteroids) {
        Deque<Integer> survivors = new ArrayDeque<>();
        for (int asteroid : asteroids) {
            int left = asteroid;
            while (left < 0 && !survivors.isEmpty() && survivors.peek() > 0) {
                left += survivors.pop();
            }
            if (left != 0) {
                survivors.push(left);
            }
        }
        return survivors.reversed().stream().mapToInt(Integer::intValue).toArray();
    }
}
