class Solution {
public:
    vector<string> summaryRanges(vector<int>& nums) {
        vector<string> ranges;
        int start = 0;
        for (int end = 0; end < ssize(nums); end++) {
            if (end == ssize(nums) - 1 || nums[end] + 1 != nums[end + 1]) {
                string first = to_string(nums[start]);
                ranges.push_back(start == end ? first : first + "->" + to_string(nums[end]));
                start = end + 1;
            }
        }
        return ranges;
    }
};
