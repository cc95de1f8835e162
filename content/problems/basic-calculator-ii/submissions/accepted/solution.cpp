class Solution {
public:
    int calculate(string s) {
        long long sum = 0; // of the finished terms
        long long term = 0;
        long long number = 0;
        char op = '+'; // the operator before the current number
        for (int i = 0; i <= ssize(s); i++) {
            char c = i < ssize(s) ? s[i] : '+'; // a final operator ends the last number
            if (isdigit(c)) {
                number = number * 10 + (c - '0');
            } else if (c != ' ') {
                if (op == '*') {
                    term *= number;
                } else if (op == '/') {
                    term /= number;
                } else {
                    sum += term;
                    term = op == '+' ? number : -number;
                }
                op = c;
                number = 0;
            }
        }
        return sum + term;
    }
};
