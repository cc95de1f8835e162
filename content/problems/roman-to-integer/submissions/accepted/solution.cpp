class Solution {
public:
    int romanToInt(string s) {
        static const unordered_map<char, int> VALUES{
            {'I', 1}, {'V', 5}, {'X', 10}, {'L', 50}, {'C', 100}, {'D', 500}, {'M', 1000}};
        int total = 0;
        for (int i = 0; i < ssize(s); i++) {
            int value = VALUES.at(s[i]);
            if (i + 1 < ssize(s) && value < VALUES.at(s[i + 1])) {
                total -= value;
            } else {
                total += value;
            }
        }
        return total;
    }
};
