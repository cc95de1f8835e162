class Solution {
public:
    int countTotals(vector<int>& stamps) {
        int sum = accumulate(stamps.begin(), stamps.end(), 0);
        vector<bool> reachable(sum + 1);
        reachable[0] = true;
        for (int stamp : stamps) {
            for (int total = sum; total >= stamp; total--) { // downward: each stamp once
                reachable[total] = reachable[total] || reachable[total - stamp];
            }
        }
        return ranges::count(reachable, true) - 1; // 0 doesn't count
    }
};
