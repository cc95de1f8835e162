// Follow-up: searches from the start again after each backspace.
class Solution {
    boolean backspaceCompare(String s, String t) {
        return typed(s).equals(typed(t));
    }

    private static String typed(String keys) {
        StringBuilder text = new StringBuilder(keys);
        int i = 0;
        while (i < text.length()) {
            if (text.charAt(i) == '#') {
                text.delete(Math.max(0, i - 1), i + 1);
                i = 0;
            } else {
                i++;
            }
        }
        return text.toString();
    }
}
