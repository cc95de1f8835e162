import java.util.ArrayList;
import java.util.List;

/// Tests every bit string that's as long as the pattern.
class Solution {
    List<String> fillBits(String pattern) {
        List<String> found = new ArrayList<>();
        int n = pattern.length();
        for (int number = 0; number < 1 << n; number++) {
            String digits = Integer.toBinaryString(number);
            String bits = "0".repeat(n - digits.length()) + digits;
            if (matches(pattern, bits)) {
                found.add(bits);
            }
        }
        return found;
    }

    private boolean matches(String pattern, String bits) {
        for (int i = 0; i < pattern.length(); i++) {
            if (pattern.charAt(i) != '?' && pattern.charAt(i) != bits.charAt(i)) {
                return false;
            }
        }
        return true;
    }
}
