class Solution {
public:
    vector<int> insertPositions(vector<int>& sorted, vector<int>& targets) {
        vector<int> positions;
        for (int target : targets) {
            positions.push_back(insertPosition(sorted, target));
        }
        return positions;
    }

private:
    // Everything before `low` is smaller than the target, and nothing from `high` on is.
    static int insertPosition(const vector<int>& sorted, int target) {
        int low = 0;
        int high = ssize(sorted);
        while (low < high) {
            int mid = low + (high - low) / 2;
            if (sorted[mid] < target) {
                low = mid + 1;
            } else {
                high = mid;
            }
        }
        return low;
    }
};
