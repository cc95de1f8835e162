class Solution {
public:
    void partition(vector<int>& nums, int pivot) {
        int smaller = 0; // everything before this index is smaller than the pivot
        int next = 0; // everything from smaller up to this index equals the pivot
        int larger = ssize(nums); // everything from this index on is larger than the pivot
        while (next < larger) {
            if (nums[next] < pivot) {
                swap(nums[smaller++], nums[next++]);
            } else if (nums[next] > pivot) {
                swap(nums[next], nums[--larger]); // don't advance: the swapped number is unchecked
            } else {
                next++;
            }
        }
    }
};
