// Wrong: can match the same character more than once.
class Solution {
    int longestCommonSubsequence(String text1, String text2) {
        int[] common = new int[text2.length() + 1];
        for (int i = 0; i < text1.length(); i++) {
            for (int j = 0; j < text2.length(); j++) {
                common[j + 1] =
                        text1.charAt(i) == text2.charAt(j)
                                ? common[j] + 1
                                : Math.max(common[j + 1], common[j]);
            }
        }
        return common[text2.length()];
    }
}
