// Wrong: requires the note's letters to appear in the same order in the magazine.
class Solution {
    boolean canConstruct(String ransomNote, String magazine) {
        int found = 0;
        for (int i = 0; i < magazine.length() && found < ransomNote.length(); i++) {
            if (magazine.charAt(i) == ransomNote.charAt(found)) {
                found++;
            }
        }
        return found == ransomNote.length();
    }
}
