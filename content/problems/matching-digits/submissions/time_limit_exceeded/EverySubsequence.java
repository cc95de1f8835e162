// Too slow: tries every common subsequence.
class Solution {
    int maxMatchingSum(String first, String second) {
        if (first.isEmpty()) {
            return 0;
        }
        String rest = first.substring(1);
        int best = maxMatchingSum(rest, second);
        int match = second.indexOf(first.charAt(0));
        if (match >= 0) {
            int value = first.charAt(0) - '0';
            best = Math.max(best, value + maxMatchingSum(rest, second.substring(match + 1)));
        }
        return best;
    }
}
