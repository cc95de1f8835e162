class Solution {
public:
    long long shipWithinDays(vector<int>& weights, int days) {
        long long low = ranges::max(weights); // the heaviest package has to fit
        long long high = accumulate(weights.begin(), weights.end(), 0LL);
        while (low < high) {
            long long capacity = low + (high - low) / 2;
            if (daysNeeded(weights, capacity) <= days) {
                high = capacity;
            } else {
                low = capacity + 1;
            }
        }
        return low;
    }

private:
    static int daysNeeded(const vector<int>& weights, long long capacity) {
        int days = 1;
        long long load = 0;
        for (int weight : weights) {
            if (load + weight > capacity) {
                days++;
                load = 0;
            }
            load += weight;
        }
        return days;
    }
};
