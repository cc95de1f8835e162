// Wrong: handles the exceptions for fours but not for nines, so 9 becomes `VIV`.
class Solution {
    String intToRoman(int num) {
        int[] values = {1000, 500, 100, 50, 10, 5, 1};
        String numeral = "";
        for (int i = 0; i < values.length; i++) {
            while (num >= values[i]) {
                numeral += "MDCLXVI".charAt(i);
                num -= values[i];
            }
        }
        return numeral.replace("IIII", "IV").replace("XXXX", "XL").replace("CCCC", "CD");
    }
}
