class Solution {
public:
    int minCostClimbingStairs(vector<int>& cost) {
        int previous = 0; // minimum cost to reach position i - 2
        int current = 0; // minimum cost to reach position i - 1
        for (int i = 2; i <= ssize(cost); i++) {
            int next = min(current + cost[i - 1], previous + cost[i - 2]);
            previous = current;
            current = next;
        }
        return current;
    }
};
