import java.util.HashSet;
import java.util.Set;

// Wrong: computes each digit XOR 2 instead of squaring it.
class Solution {
    boolean isHappy(int n) {
        Set<Integer> seen = new HashSet<>();
        int number = n;
        while (number != 1 && seen.add(number)) {
            int sum = 0;
            for (int rest = number; rest > 0; rest /= 10) {
                sum += (rest % 10) ^ 2;
            }
            number = sum;
        }
        return number == 1;
    }
}
