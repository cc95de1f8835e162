class Solution {
public:
    void sortColors(vector<int>& nums) {
        int low = 0; // everything before this index is 0
        int next = 0; // everything from low up to this index is 1
        int high = ssize(nums); // everything from this index on is 2
        while (next < high) {
            if (nums[next] == 0) {
                swap(nums[low++], nums[next++]);
            } else if (nums[next] == 2) {
                swap(nums[next], nums[--high]); // don't advance: the new value is unchecked
            } else {
                next++;
            }
        }
    }
};
