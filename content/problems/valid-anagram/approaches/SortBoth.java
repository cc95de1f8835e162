import java.util.Arrays;

class Solution {
    boolean isAnagram(String s, String t) {
        return Arrays.equals(sorted(s), sorted(t));
    }

    private static char[] sorted(String text) {
        char[] characters = text.toCharArray();
        Arrays.sort(characters);
        return characters;
    }
}
