// Wrong: greedily matches `s1` as early as possible in `s3`, then expects the rest to equal `s2`.
class Solution {
    boolean isInterleave(String s1, String s2, String s3) {
        var rest = new StringBuilder();
        int i = 0;
        for (char next : s3.toCharArray()) {
            if (i < s1.length() && s1.charAt(i) == next) {
                i++;
            } else {
                rest.append(next);
            }
        }
        return i == s1.length() && rest.toString().equals(s2);
    }
}
