// Wrong: finds the common binary prefix, but doesn't shift it back into place.
class Solution {
    int rangeBitwiseAnd(int left, int right) {
        while (left != right) {
            left >>= 1;
            right >>= 1;
        }
        return left;
    }
}
