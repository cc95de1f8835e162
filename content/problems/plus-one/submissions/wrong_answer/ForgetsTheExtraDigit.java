// Wrong: drops the final carry, so `[9,9]` becomes `[0,0]`.
class Solution {
    int[] plusOne(int[] digits) {
        for (int i = digits.length - 1; i >= 0; i--) {
            if (digits[i] < 9) {
                digits[i]++;
                return digits;
            }
            digits[i] = 0;
        }
        return digits;
    }
}
