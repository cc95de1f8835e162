// Wrong: matches one digit of the first string with several digits of the second.
class Solution {
    int maxMatchingSum(String first, String second) {
        int n = second.length();
        int[] previous = new int[n + 1];
        for (char digit : first.toCharArray()) {
            int[] current = new int[n + 1];
            for (int j = 1; j <= n; j++) {
                if (digit == second.charAt(j - 1)) {
                    current[j] = current[j - 1] + (digit - '0');
                } else {
                    current[j] = Math.max(previous[j], current[j - 1]);
                }
            }
            previous = current;
        }
        return previous[n];
    }
}
