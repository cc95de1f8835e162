class Solution {
public:
    Solution(vector<int>& nums) : original(nums) {}

    vector<int> reset() {
        return original;
    }

    vector<int> shuffle() {
        vector<int> values = original;
        for (int i = 0; i < ssize(values); i++) {
            int j = uniform_int_distribution<int>(i, ssize(values) - 1)(random); // can be i itself
            swap(values[i], values[j]);
        }
        return values;
    }

private:
    vector<int> original;
    mt19937 random{random_device{}()};
};
