class Solution {
public:
    vector<int> countErrors(vector<int>& codes, vector<vector<int>>& queries) {
        vector<int> before = {0}; // errors before each index
        for (int code : codes) {
            before.push_back(before.back() + (code >= 500 ? 1 : 0));
        }
        vector<int> counts;
        for (const auto& query : queries) {
            counts.push_back(before[query[1] + 1] - before[query[0]]);
        }
        return counts;
    }
};
