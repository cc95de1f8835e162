class Solution {
public:
    bool canFill(vector<int>& packs, int order) {
        vector<bool> reachable(order + 1);
        reachable[0] = true;
        for (int size : packs) {
            for (int total = size; total <= order; total++) { // upward: reuse the size
                reachable[total] = reachable[total] || reachable[total - size];
            }
        }
        return reachable[order];
    }
};
