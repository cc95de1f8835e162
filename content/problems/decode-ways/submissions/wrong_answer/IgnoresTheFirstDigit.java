// Wrong: treats a 0 at the start of the string as a letter.
class Solution {
    int numDecodings(String s) {
        int previous = 1;
        int ways = 1;
        for (int i = 1; i < s.length(); i++) {
            int pair = Integer.parseInt(s.substring(i - 1, i + 1));
            int next = pair % 10 == 0 ? 0 : ways;
            if (pair >= 10 && pair <= 26) {
                next += previous;
            }
            previous = ways;
            ways = next;
        }
        return ways;
    }
}
