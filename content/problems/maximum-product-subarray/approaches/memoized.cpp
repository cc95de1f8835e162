class Solution {
public:
    int maxProduct(vector<int>& nums) {
        cache.assign(nums.size(), nullopt);
        int best = nums[0];
        for (int i = 0; i < ssize(nums); i++) {
            best = max(best, endingAt(nums, i).largest);
        }
        return best;
    }

private:
    struct Products {
        int smallest;
        int largest;
    };

    vector<optional<Products>> cache;

    // The smallest and the largest product of a subarray that ends at index i.
    Products endingAt(const vector<int>& nums, int i) {
        if (i == 0) {
            return {nums[0], nums[0]};
        }
        if (!cache[i].has_value()) {
            auto [smallest, largest] = endingAt(nums, i - 1);
            array candidates = {nums[i], smallest * nums[i], largest * nums[i]};
            cache[i] = Products{ranges::min(candidates), ranges::max(candidates)};
        }
        return *cache[i];
    }
};
