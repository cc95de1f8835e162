class Solution {
public:
    int maxCandies(vector<int>& status, vector<int>& candies, vector<vector<int>>& keys,
                   vector<vector<int>>& containedBoxes, vector<int>& initialBoxes) {
        vector<bool> found(status.size());
        queue<int> ready;
        auto pickUp = [&](const vector<int>& boxes) {
            for (int box : boxes) {
                found[box] = true;
                if (status[box] == 1) {
                    ready.push(box);
                }
            }
        };

        pickUp(initialBoxes);
        int total = 0;
        while (!ready.empty()) {
            int box = ready.front();
            ready.pop();
            total += candies[box];
            for (int key : keys[box]) {
                if (found[key] && status[key] == 0) {
                    ready.push(key);
                }
                status[key] = 1;
            }
            pickUp(containedBoxes[box]);
        }
        return total;
    }
};
