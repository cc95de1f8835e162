class Solution {
public:
    int singleNumber(vector<int>& nums) {
        int single = 0;
        for (int num : nums) {
            single ^= num; // equal values cancel each other out
        }
        return single;
    }
};
