class Solution {
public:
    vector<int> positions(vector<int>& ring, vector<int>& targets) {
        // The smallest value is the first one that isn't larger than the last.
        auto oldest = partition_point(
                ring.begin(), ring.end(), [&](int value) { return value > ring.back(); });
        vector<int> found;
        for (int target : targets) {
            // Both parts are sorted, and only one can have the target.
            auto begin = target > ring.back() ? ring.begin() : oldest;
            auto end = target > ring.back() ? oldest : ring.end();
            auto at = lower_bound(begin, end, target);
            found.push_back(at != end && *at == target ? at - ring.begin() : -1);
        }
        return found;
    }
};
