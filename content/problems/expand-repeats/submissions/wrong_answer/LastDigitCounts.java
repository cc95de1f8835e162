import java.util.ArrayDeque;
import java.util.Deque;

// Wrong: keeps only the last digit of a repeat count.
class Solution {
    String decodeString(String s) {
        StringBuilder current = new StringBuilder();
        Deque<StringBuilder> outer = new ArrayDeque<>();
        Deque<Integer> numbers = new ArrayDeque<>();
        for (char c : s.toCharArray()) {
            if (Character.isDigit(c)) {
                if (!numbers.isEmpty() && numbers.size() > outer.size()) {
                    numbers.pop();
                }
                numbers.push(c - '0');
            } else if (c == '[') {
                outer.push(current);
                current = new StringBuilder();
            } else if (c == ']') {
                current = outer.pop().repeat(current, numbers.pop());
            } else {
                current.append(c);
            }
        }
        return current.toString();
    }
}
