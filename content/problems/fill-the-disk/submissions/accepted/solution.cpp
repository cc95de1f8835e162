class Solution {
public:
    int fillDisk(vector<int>& sizes, int capacity) {
        vector<int> best(capacity + 1); // best[room]: the largest total that fits
        for (int size : sizes) {
            for (int room = capacity; room >= size; room--) { // downward: each file once
                best[room] = max(best[room], size + best[room - size]);
            }
        }
        return best[capacity];
    }
};
