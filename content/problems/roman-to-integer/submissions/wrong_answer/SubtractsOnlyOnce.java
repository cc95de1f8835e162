// Wrong: counts a pair like `IV` as just its larger symbol, so it gets 5 instead of 4.
class Solution {
    int romanToInt(String s) {
        int[] values = {1, 5, 10, 50, 100, 500, 1000};
        int total = 0;
        int previous = 0;
        for (char symbol : s.toCharArray()) {
            int value = values["IVXLCDM".indexOf(symbol)];
            total += previous < value ? value - previous : value;
            previous = value;
        }
        return total;
    }
}
