class Solution {
public:
    bool isNStraightHand(vector<int>& hand, int groupSize) {
        map<int, int> counts; // sorted by card
        for (int card : hand) {
            counts[card]++;
        }
        for (auto [first, runs] : counts) {
            if (runs == 0) {
                continue;
            }
            for (int card = first; card < first + groupSize; card++) {
                counts[card] -= runs;
                if (counts[card] < 0) {
                    return false;
                }
            }
        }
        return true;
    }
};
