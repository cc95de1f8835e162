class Solution {
public:
    int maxMatchingSum(string first, string second) {
        int n = second.size();
        vector<int> previous(n + 1);
        for (char digit : first) {
            vector<int> current(n + 1);
            for (int j = 1; j <= n; j++) {
                if (digit == second[j - 1]) { // keep both
                    current[j] = previous[j - 1] + (digit - '0');
                } else { // delete one
                    current[j] = max(previous[j], current[j - 1]);
                }
            }
            previous = current;
        }
        return previous[n];
    }
};
