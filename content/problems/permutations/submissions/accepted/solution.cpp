class Solution {
public:
    vector<vector<int>> permuteUnique(vector<int>& nums) {
        map<int, int> copies;
        for (int num : nums) {
            copies[num]++;
        }
        fill(ssize(nums), copies);
        return orders;
    }

private:
    vector<vector<int>> orders;
    vector<int> order;

    // Backtracking: adds `remaining` more numbers from the copies that are left.
    void fill(int remaining, map<int, int>& copies) {
        if (remaining == 0) {
            orders.push_back(order);
            return;
        }
        for (auto& [num, left] : copies) {
            if (left > 0) {
                left--;
                order.push_back(num);
                fill(remaining - 1, copies);
                order.pop_back();
                left++;
            }
        }
    }
};
