class Solution {
    String minWindow(String s, String t) {
        int[] needed = new int[128];
        for (char letter : t.toCharArray()) {
            needed[letter]++;
        }
        String best = "";
        for (int start = 0; start < s.length(); start++) {
            int[] counts = new int[128];
            int missing = t.length();
            for (int end = start; end < s.length(); end++) {
                char letter = s.charAt(end);
                counts[letter]++;
                if (counts[letter] <= needed[letter]) {
                    missing--;
                }
                if (missing == 0) {
                    if (best.isEmpty() || end - start + 1 < best.length()) {
                        best = s.substring(start, end + 1);
                    }
                    break;
                }
            }
        }
        return best;
    }
}
