class Solution {
public:
    bool canJump(vector<int>& nums) {
        return reachesEnd(nums, 0);
    }

private:
    // Whether you can get from index i to the last index.
    static bool reachesEnd(const vector<int>& nums, int i) {
        int last = ssize(nums) - 1;
        if (i == last) {
            return true;
        }
        for (int j = i + 1; j <= min(i + nums[i], last); j++) {
            if (reachesEnd(nums, j)) {
                return true;
            }
        }
        return false;
    }
};
