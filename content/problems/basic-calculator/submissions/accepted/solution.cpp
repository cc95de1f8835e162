class Solution {
public:
    int calculate(string s) {
        stack<pair<long long, int>> outer; // the total and the sign before each open parenthesis
        long long total = 0;
        int sign = 1;
        long long number = 0;
        for (char c : s) {
            if (isdigit(c)) {
                number = number * 10 + (c - '0');
                continue;
            }
            total += sign * number;
            number = 0;
            if (c == '+' || c == '-') {
                sign = c == '+' ? 1 : -1;
            } else if (c == '(') {
                outer.emplace(total, sign);
                total = 0;
                sign = 1;
            } else if (c == ')') {
                auto [outerTotal, outerSign] = outer.top();
                outer.pop();
                total = outerTotal + outerSign * total;
            }
        }
        return total + sign * number;
    }
};
