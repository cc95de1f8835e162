class Solution {
public:
    int singleNumber(vector<int>& nums) {
        unsigned single = 0;
        for (unsigned bit = 1; bit != 0; bit <<= 1) {
            int count = ranges::count_if(nums, [bit](int value) { return (value & bit) != 0; });
            if (count % 3 == 1) {
                single |= bit;
            }
        }
        return (int) single;
    }
};
