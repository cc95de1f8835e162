import java.util.*;

// Wrong: collapses two spaces into one, but leaves extra spaces in runs of three or more.
class Solution {
    String reverseWords(String s) {
        List<String> words = Arrays.asList(s.trim().replace("  ", " ").split(" "));
        Collections.reverse(words);
        return String.join(" ", words);
    }
}
