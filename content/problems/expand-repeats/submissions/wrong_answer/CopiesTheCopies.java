import java.util.ArrayDeque;
import java.util.Deque;

// Wrong: doubles the text on each repetition instead of adding one more copy.
class Solution {
    private static final int LETTERS_MAX = 200_000;

    String decodeString(String s) {
        StringBuilder output = new StringBuilder();
        Deque<Integer> numbers = new ArrayDeque<>();
        Deque<Integer> starts = new ArrayDeque<>();
        int times = 0;
        for (char c : s.toCharArray()) {
            if (Character.isDigit(c)) {
                times = 10 * times + (c - '0');
            } else if (c == '[') {
                numbers.push(times);
                starts.push(output.length());
                times = 0;
            } else if (c == ']') {
                int start = starts.pop();
                for (int left = numbers.pop(); left > 1 && output.length() < LETTERS_MAX; left--) {
                    output.append(output.substring(start));
                }
            } else {
                output.append(c);
            }
        }
        return output.toString();
    }
}
