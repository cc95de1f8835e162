class Solution {
public:
    vector<vector<int>> combinationSum(vector<int>& candidates, int target) {
        extend(candidates, target);
        return vector<vector<int>>(found.begin(), found.end());
    }

private:
    set<vector<int>> found;
    vector<int> sequence;

    void extend(const vector<int>& candidates, int left) {
        if (left == 0) {
            vector<int> combination = sequence;
            ranges::sort(combination);
            found.insert(combination);
        } else if (left > 0) {
            for (int candidate : candidates) {
                sequence.push_back(candidate);
                extend(candidates, left - candidate);
                sequence.pop_back();
            }
        }
    }
};
