// Too slow: visits every number in the range.
class Solution {
    int rangeBitwiseAnd(int left, int right) {
        int result = right;
        for (int i = left; i < right; i++) {
            result &= i;
        }
        return result;
    }
}
