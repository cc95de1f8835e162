// Wrong: treats two texts as equal when one is a suffix of the other.
class Solution {
    boolean backspaceCompare(String s, String t) {
        int i = survivorBefore(s.length(), s);
        int j = survivorBefore(t.length(), t);
        while (i >= 0 && j >= 0) {
            if (s.charAt(i) != t.charAt(j)) {
                return false;
            }
            i = survivorBefore(i, s);
            j = survivorBefore(j, t);
        }
        return true;
    }

    private static int survivorBefore(int end, String keys) {
        int backspaces = 0;
        for (int i = end - 1; i >= 0; i--) {
            if (keys.charAt(i) == '#') {
                backspaces++;
            } else if (backspaces > 0) {
                backspaces--;
            } else {
                return i;
            }
        }
        return -1;
    }
}
