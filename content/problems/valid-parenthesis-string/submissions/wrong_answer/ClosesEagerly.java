// Wrong: greedily uses each `*` as `)` when a parenthesis is open, and never as `(`.
class Solution {
    boolean checkValidString(String s) {
        int open = 0;
        for (char character : s.toCharArray()) {
            if (character == '(') {
                open++;
            } else if (open > 0) {
                open--;
            } else if (character == ')') {
                return false;
            }
        }
        return open == 0;
    }
}
