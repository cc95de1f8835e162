import java.util.Arrays;

// Follow-up: compares each word with all later ones: w²/2 pairs.
class Solution {
    String alienOrder(String[] words) {
        boolean[][] comesBefore = new boolean[26][26];
        boolean[] left = new boolean[26];
        for (String word : words) {
            for (char letter : word.toCharArray()) {
                left[letter - 'a'] = true;
            }
        }
        for (int i = 0; i < words.length; i++) {
            for (int j = i + 1; j < words.length; j++) {
                int at = Arrays.mismatch(words[i].toCharArray(), words[j].toCharArray());
                if (at >= 0 && at == words[j].length()) {
                    return "";
                }
                if (at >= 0 && at < words[i].length()) {
                    comesBefore[words[i].charAt(at) - 'a'][words[j].charAt(at) - 'a'] = true;
                }
            }
        }
        StringBuilder order = new StringBuilder();
        for (int next = next(comesBefore, left); next >= 0; next = next(comesBefore, left)) {
            order.append((char) ('a' + next));
            left[next] = false;
        }
        for (boolean isLeft : left) {
            if (isLeft) {
                return "";
            }
        }
        return order.toString();
    }

    private static int next(boolean[][] comesBefore, boolean[] left) {
        for (int letter = 0; letter < 26; letter++) {
            boolean available = left[letter];
            for (int other = 0; other < 26; other++) {
                available &= !(left[other] && comesBefore[other][letter]);
            }
            if (available) {
                return letter;
            }
        }
        return -1;
    }
}
