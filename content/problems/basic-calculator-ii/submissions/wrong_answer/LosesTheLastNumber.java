// Wrong: drops the last number when the expression ends with a space.
class Solution {
    int calculate(String s) {
        int sum = 0, term = 0, number = 0;
        char operator = '+';
        for (int i = 0; i < s.length(); i++) {
            char c = s.charAt(i);
            if (c == ' ') {
                continue;
            }
            if (Character.isDigit(c)) {
                number = number * 10 + (c - '0');
            }
            if (!Character.isDigit(c) || i == s.length() - 1) {
                if (operator == '*') {
                    term *= number;
                } else if (operator == '/') {
                    term /= number;
                } else {
                    sum += term;
                    term = operator == '+' ? number : -number;
                }
                operator = c;
                number = 0;
            }
        }
        return sum + term;
    }
}
