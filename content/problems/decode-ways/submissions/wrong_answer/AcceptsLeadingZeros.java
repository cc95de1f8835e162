// Wrong: accepts pairs with a leading zero, such as `06`.
class Solution {
    int numDecodings(String s) {
        int[] ways = new int[s.length() + 1];
        ways[0] = 1;
        for (int i = 1; i <= s.length(); i++) {
            if (s.charAt(i - 1) != '0') {
                ways[i] = ways[i - 1];
            }
            if (i > 1 && Integer.parseInt(s.substring(i - 2, i)) <= 26) {
                ways[i] += ways[i - 2];
            }
        }
        return ways[s.length()];
    }
}
