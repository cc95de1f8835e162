// Wrong: only looks for duplicates to the right, so it treats a character's last occurrence as
// unique.
class Solution {
    int firstUniqChar(String s) {
        for (int i = 0; i < s.length(); i++) {
            if (s.indexOf(s.charAt(i), i + 1) < 0) {
                return i;
            }
        }
        return -1;
    }
}
