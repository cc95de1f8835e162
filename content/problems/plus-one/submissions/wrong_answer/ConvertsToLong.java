// Wrong: converts the digits to a 64-bit integer, which overflows.
class Solution {
    int[] plusOne(int[] digits) {
        long number = 0;
        for (int digit : digits) {
            number = 10 * number + digit;
        }
        return Long.toString(Math.abs(number + 1)).chars().map(digit -> digit - '0').toArray();
    }
}
