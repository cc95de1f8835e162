class Solution {
public:
    int maxProduct(vector<int>& nums) {
        // endingAt[i]: the smallest and the largest product of a subarray that ends at index i
        vector<Products> endingAt(nums.size());
        endingAt[0] = {nums[0], nums[0]};
        for (int i = 1; i < ssize(nums); i++) {
            auto [smallest, largest] = endingAt[i - 1];
            array candidates = {nums[i], smallest * nums[i], largest * nums[i]};
            endingAt[i] = {ranges::min(candidates), ranges::max(candidates)};
        }

        int best = nums[0];
        for (const Products& each : endingAt) {
            best = max(best, each.largest);
        }
        return best;
    }

private:
    struct Products {
        int smallest;
        int largest;
    };
};
