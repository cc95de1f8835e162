class Solution {
public:
    int minEatingSpeed(vector<int>& piles, int h) {
        int low = 1;
        int high = ranges::max(piles); // one hour for each pile
        while (low < high) {
            int speed = low + (high - low) / 2;
            if (hoursNeeded(piles, speed) <= h) {
                high = speed;
            } else {
                low = speed + 1;
            }
        }
        return low;
    }

private:
    static long long hoursNeeded(const vector<int>& piles, int speed) {
        long long hours = 0;
        for (int pile : piles) {
            hours += (pile + speed - 1) / speed; // rounds up
        }
        return hours;
    }
};
