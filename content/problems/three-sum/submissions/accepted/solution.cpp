class Solution {
public:
    vector<vector<int>> threeSum(vector<int>& nums) {
        sort(nums.begin(), nums.end());
        vector<vector<int>> triples;
        for (int first = 0; first < ssize(nums); first++) {
            if (first > 0 && nums[first] == nums[first - 1]) {
                continue;
            }
            int low = first + 1;
            int high = nums.size() - 1;
            while (low < high) {
                long long sum = (long long) nums[first] + nums[low] + nums[high];
                if (sum > 0) {
                    high--;
                    continue;
                }
                if (sum == 0) {
                    triples.push_back({nums[first], nums[low], nums[high]});
                }
                int used = nums[low];
                while (low < high && nums[low] == used) {
                    low++;
                }
            }
        }
        return triples;
    }
};
