// Wrong: converts both numbers to 32-bit integers, which overflow.
class Solution {
    String addBinary(String a, String b) {
        return Integer.toBinaryString(value(a) + value(b));
    }

    private static int value(String number) {
        int value = 0;
        for (char digit : number.toCharArray()) {
            value = 2 * value + digit - '0';
        }
        return value;
    }
}
