// Wrong: carries the gas deficit over to the next starting station instead of resetting the tank.
class Solution {
    int canCompleteCircuit(int[] gas, int[] cost) {
        int tank = 0;
        int start = 0;
        for (int i = 0; i < gas.length; i++) {
            tank += gas[i] - cost[i];
            if (tank < 0) {
                start = i + 1;
            }
        }
        return tank < 0 ? -1 : start % gas.length;
    }
}
