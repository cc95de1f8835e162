// Follow-up: leaves the work to the library.
class Solution {
    double myPow(double x, int n) {
        return Math.pow(x, n);
    }
}
