// Wrong: computes candidates like 99…9 and 10…01 in floating point, which loses digits for long
// numbers.
import java.util.*;

class Solution {
    String nearestPalindromic(String n) {
        long value = Long.parseLong(n);
        int length = n.length();
        String firstHalf = n.substring(0, length - length / 2);
        long half = Long.parseLong(firstHalf);
        double power = Math.pow(10, length - 1);
        Set<Long> candidates = new HashSet<>(List.of((long) (power - 1), (long) (power * 10 + 1)));
        for (long start : new long[] {half - 1, half, half + 1}) {
            String left = Long.toString(start);
            if (left.length() == firstHalf.length()) {
                StringBuilder right = new StringBuilder(left.substring(0, length / 2)).reverse();
                candidates.add(Long.parseLong(left + right));
            }
        }
        candidates.remove(value);
        Comparator<Long> byDistance = Comparator.comparingLong(each -> Math.abs(each - value));
        return Collections.min(candidates, byDistance.thenComparing(Long::compare)).toString();
    }
}
