class Solution {
public:
    bool isNumber(string s) {
        auto isExponent = [](char c) { return c == 'e' || c == 'E'; };
        bool hasDigit = false;
        bool hasDot = false;
        bool hasExponent = false;
        for (int i = 0; i < ssize(s); i++) {
            char c = s[i];
            if (isdigit(c)) {
                hasDigit = true;
            } else if (c == '.' && !hasDot && !hasExponent) {
                hasDot = true;
            } else if (isExponent(c) && hasDigit && !hasExponent) {
                hasExponent = true;
                hasDigit = false; // the exponent needs its own digits
            } else if (c == '+' || c == '-') {
                if (i > 0 && !isExponent(s[i - 1])) {
                    return false;
                }
            } else {
                return false;
            }
        }
        return hasDigit;
    }
};
