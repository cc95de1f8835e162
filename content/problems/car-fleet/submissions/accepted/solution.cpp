class Solution {
public:
    int carFleet(int target, vector<int>& position, vector<int>& speed) {
        vector<int> fromTheFront(position.size());
        iota(fromTheFront.begin(), fromTheFront.end(), 0);
        ranges::sort(fromTheFront, [&](int a, int b) { return position[a] > position[b]; });
        int fleets = 0;
        double latest = 0;
        for (int car : fromTheFront) {
            double hours = (double) (target - position[car]) / speed[car];
            if (hours > latest) {
                fleets++;
                latest = hours;
            }
        }
        return fleets;
    }
};
