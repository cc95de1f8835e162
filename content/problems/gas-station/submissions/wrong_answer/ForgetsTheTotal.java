// Wrong: doesn't check whether there's enough gas for the whole route.
class Solution {
    int canCompleteCircuit(int[] gas, int[] cost) {
        int tank = 0;
        int start = 0;
        for (int i = 0; i < gas.length; i++) {
            tank += gas[i] - cost[i];
            if (tank < 0) {
                start = i + 1;
                tank = 0;
            }
        }
        return start < gas.length ? start : -1;
    }
}
