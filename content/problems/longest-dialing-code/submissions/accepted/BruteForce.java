/// Tests every code against each number.
class Solution {
    String[] longestCodes(String[] codes, String[] numbers) {
        String[] result = new String[numbers.length];
        for (int i = 0; i < numbers.length; i++) {
            result[i] = "";
            for (String code : codes) {
                if (numbers[i].startsWith(code) && code.length() > result[i].length()) {
                    result[i] = code;
                }
            }
        }
        return result;
    }
}
