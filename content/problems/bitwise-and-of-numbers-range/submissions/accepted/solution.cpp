class Solution {
public:
    int rangeBitwiseAnd(int left, int right) {
        while (right > left) {
            right &= right - 1; // clears the lowest set bit
        }
        return right;
    }
};
