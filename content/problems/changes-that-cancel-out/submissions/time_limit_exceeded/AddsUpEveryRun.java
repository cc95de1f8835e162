// Too slow: adds up every run.
class Solution {
    boolean cancelsOut(int[] changes) {
        for (int first = 0; first < changes.length; first++) {
            int total = 0;
            for (int last = first; last < changes.length; last++) {
                total += changes[last];
                if (total == 0) {
                    return true;
                }
            }
        }
        return false;
    }
}
