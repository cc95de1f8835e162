class Solution {
public:
    vector<int> twoSum(vector<int>& nums, int target) {
        unordered_map<long long, int> indexOf;
        for (int i = 0; i < ssize(nums); i++) {
            auto partner = indexOf.find((long long) target - nums[i]);
            if (partner != indexOf.end()) {
                return {partner->second, i};
            }
            // After the lookup, so that an element can't pair with itself.
            indexOf[nums[i]] = i;
        }
        return {};
    }
};
