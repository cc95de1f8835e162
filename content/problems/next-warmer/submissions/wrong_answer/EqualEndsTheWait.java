import java.util.ArrayDeque;
import java.util.Deque;

// Wrong: treats an equal temperature as a higher one.
class Solution {
    int[] dailyTemperatures(int[] temperatures) {
        int[] waits = new int[temperatures.length];
        Deque<Integer> waiting = new ArrayDeque<>();
        for (int minute = 0; minute < temperatures.length; minute++) {
            while (!waiting.isEmpty() && temperatures[waiting.peek()] <= temperatures[minute]) {
                int colder = waiting.pop();
                waits[colder] = minute - colder;
            }
            waiting.push(minute);
        }
        return waits;
    }
}
