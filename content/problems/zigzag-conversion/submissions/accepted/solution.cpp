class Solution {
public:
    string convert(string s, int numRows) {
        vector<string> rows(numRows);
        int period = max(1, 2 * numRows - 2);
        for (int i = 0; i < ssize(s); i++) {
            int phase = i % period;
            rows[min(phase, period - phase)] += s[i];
        }
        string result;
        for (const string& row : rows) {
            result += row;
        }
        return result;
    }
};
