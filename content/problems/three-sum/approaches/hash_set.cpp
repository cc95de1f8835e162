class Solution {
public:
    vector<vector<int>> threeSum(vector<int>& nums) {
        unordered_set<vector<int>, TripleHash> triples;
        for (int i = 0; i < ssize(nums); i++) {
            int first = nums[i];
            unordered_set<long long> between; // the numbers between the two of the pair
            for (int j = i + 1; j < ssize(nums); j++) {
                int second = nums[j];
                long long missing = -((long long) first + second); // may not fit into 32 bits
                if (between.contains(missing)) {
                    vector<int> triple = {first, second, (int) missing};
                    sort(triple.begin(), triple.end());
                    triples.insert(triple);
                }
                between.insert(second);
            }
        }
        return vector<vector<int>>(triples.begin(), triples.end());
    }

private:
    // The first two numbers determine the third, so they're enough for the hash.
    struct TripleHash {
        size_t operator()(const vector<int>& triple) const {
            return (size_t) triple[0] * 1000003 + triple[1];
        }
    };
};
