class Solution {
public:
    vector<int> plusOne(vector<int>& digits) {
        for (int i = ssize(digits) - 1; i >= 0; i--) {
            if (digits[i] < 9) {
                digits[i]++;
                return digits;
            }
            digits[i] = 0;
        }
        digits.insert(digits.begin(), 1); // all digits were 9
        return digits;
    }
};
