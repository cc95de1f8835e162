class Solution {
public:
    int myAtoi(string s) {
        int i = 0; // s[s.size()] is '\0', which stops each scan
        while (s[i] == ' ') {
            i++;
        }
        int sign = s[i] == '-' ? -1 : 1;
        if (s[i] == '-' || s[i] == '+') {
            i++;
        }
        int value = 0;
        for (; isdigit(s[i]); i++) {
            long long longer = value * 10LL + sign * (s[i] - '0');
            value = clamp<long long>(longer, INT_MIN, INT_MAX);
        }
        return value;
    }
};
