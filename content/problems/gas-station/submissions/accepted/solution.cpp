class Solution {
public:
    int canCompleteCircuit(vector<int>& gas, vector<int>& cost) {
        int total = 0;
        int tank = 0;
        int start = 0;
        for (int i = 0; i < ssize(gas); i++) {
            int change = gas[i] - cost[i];
            total += change;
            tank += change;
            if (tank < 0) { // no station up to here can be the start
                start = i + 1;
                tank = 0;
            }
        }
        return total < 0 ? -1 : start;
    }
};
