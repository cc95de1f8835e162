// Wrong: matches each kind of bracket separately, so it accepts `([)]`.
class Solution {
    boolean isValid(String s) {
        int[] open = new int[3];
        for (char c : s.toCharArray()) {
            int opening = "([{".indexOf(c);
            int closing = ")]}".indexOf(c);
            if (opening >= 0) {
                open[opening]++;
            } else if (closing >= 0 && --open[closing] < 0) {
                return false;
            }
        }
        return open[0] == 0 && open[1] == 0 && open[2] == 0;
    }
}
