// Wrong: converts both numbers to 64-bit integers, which overflow.
class Solution {
    String addStrings(String num1, String num2) {
        return String.valueOf(parse(num1) + parse(num2));
    }

    private static long parse(String number) {
        long value = 0;
        for (char digit : number.toCharArray()) {
            value = value * 10 + (digit - '0');
        }
        return value;
    }
}
