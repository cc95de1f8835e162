class Solution {
public:
    int fewestBatches(vector<int>& sizes, int limit) {
        int batches = 1, used = 0;
        for (int size : sizes) {
            if (used + size > limit) {
                batches++;
                used = 0;
            }
            used += size;
        }
        return batches;
    }
};
