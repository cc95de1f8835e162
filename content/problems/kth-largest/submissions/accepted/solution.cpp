class Solution {
public:
    int findKthLargest(vector<int>& nums, int k) {
        mt19937 random(random_device{}());
        int index = k - 1;
        int low = 0; // invariant: the answer is between low (inclusive) and high (exclusive)
        int high = ssize(nums);
        while (true) {
            int pivot = nums[uniform_int_distribution(low, high - 1)(random)];
            int larger = low; // everything before this index is larger than the pivot
            int smaller = high; // everything from this index on is smaller than the pivot
            for (int i = low; i < smaller;) {
                if (nums[i] > pivot) {
                    swap(nums[i++], nums[larger++]);
                } else if (nums[i] < pivot) {
                    swap(nums[i], nums[--smaller]);
                } else {
                    i++;
                }
            }
            if (index < larger) {
                high = larger;
            } else if (index < smaller) {
                return pivot;
            } else {
                low = smaller;
            }
        }
    }
};
