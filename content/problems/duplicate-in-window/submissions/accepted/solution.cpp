class Solution {
public:
    int firstRepeat(vector<int>& ids, int k) {
        unordered_map<int, int> lastPositions;
        for (int position = 0; position < ssize(ids); position++) {
            auto last = lastPositions.find(ids[position]);
            if (last != lastPositions.end() && position - last->second <= k) {
                return position;
            }
            lastPositions[ids[position]] = position;
        }
        return -1;
    }
};
