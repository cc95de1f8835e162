class Solution {
public:
    vector<int> findSubstring(string s, vector<string>& words) {
        string_view text = s; // its substrings aren't copied
        int width = ssize(words[0]);
        unordered_map<string_view, int> needed;
        for (const string& word : words) {
            needed[word]++;
        }
        vector<int> starts;
        for (int offset = 0; offset < width; offset++) {
            unordered_map<string_view, int> window;
            int left = offset;
            for (int right = offset + width; right <= ssize(text); right += width) {
                string_view word = text.substr(right - width, width);
                int allowed = needed.contains(word) ? needed[word] : 0;
                window[word]++;
                while (window[word] > allowed) {
                    window[text.substr(left, width)]--;
                    left += width;
                }
                if (right - left == width * ssize(words)) {
                    starts.push_back(left);
                }
            }
        }
        return starts;
    }
};
