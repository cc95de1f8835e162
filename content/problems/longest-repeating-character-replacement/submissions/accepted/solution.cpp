class Solution {
public:
    int characterReplacement(string text, int k) {
        int counts[26] = {};
        int most = 0;
        int start = 0;
        for (int end = 0; end < ssize(text); end++) {
            most = max(most, ++counts[text[end] - 'A']);
            if (end - start + 1 > most + k) {
                counts[text[start] - 'A']--;
                start++;
            }
        }
        return text.size() - start; // the window never gets shorter
    }
};
