class Solution {
public:
    long long palindromePairs(vector<string>& words) {
        unordered_map<string_view, int> counts;
        for (const string& word : words) {
            counts[word]++;
        }
        auto countReversed = [&](string_view text) {
            auto found = counts.find(string(text.rbegin(), text.rend()));
            return found == counts.end() ? 0 : found->second;
        };

        long long pairs = 0;
        for (string_view word : words) {
            for (int cut = 0; cut <= ssize(word); cut++) {
                string_view left = word.substr(0, cut);
                string_view right = word.substr(cut);
                if (isPalindrome(right)) {
                    pairs += countReversed(left); // partners after this word
                }
                // Partners before this word. Those of equal length were counted above.
                if (!left.empty() && isPalindrome(left)) {
                    pairs += countReversed(right);
                }
            }
            if (isPalindrome(word)) {
                pairs--; // don't pair a word with itself
            }
        }
        return pairs;
    }

private:
    static bool isPalindrome(string_view text) {
        return equal(text.begin(), text.end(), text.rbegin());
    }
};
