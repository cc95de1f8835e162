// Wrong: takes the square root in single precision, which rounds up when `n` is just below a large
// perfect square.
class Solution {
    int bulbSwitch(int n) {
        float root = (float) Math.sqrt(n);
        return (int) root;
    }
}
