import java.util.Arrays;

// Wrong: returns `false` even when the strings are anagrams.
class Solution {
    boolean isAnagram(String s, String t) {
        return sorted(s) == sorted(t);
    }

    private static String sorted(String text) {
        char[] characters = text.toCharArray();
        Arrays.sort(characters);
        return new String(characters);
    }
}
