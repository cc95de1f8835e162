// Wrong: adds the bits, but ignores the carries.
class Solution {
    int getSum(int a, int b) {
        return a ^ b;
    }
}
