class Solution {
public:
    vector<vector<int>> threeSum(vector<int>& nums) {
        set<vector<int>> triples;
        for (int i = 0; i < ssize(nums); i++) {
            for (int j = i + 1; j < ssize(nums); j++) {
                for (int k = j + 1; k < ssize(nums); k++) {
                    if ((long long) nums[i] + nums[j] + nums[k] == 0) {
                        vector<int> triple = {nums[i], nums[j], nums[k]};
                        sort(triple.begin(), triple.end());
                        triples.insert(triple);
                    }
                }
            }
        }
        return vector<vector<int>>(triples.begin(), triples.end());
    }
};
