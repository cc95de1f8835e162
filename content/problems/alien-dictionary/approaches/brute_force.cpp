// Tries every order of the letters.
class Solution {
public:
    string alienOrder(vector<string>& words) {
        set<char> letters;
        for (const string& word : words) {
            letters.insert(word.begin(), word.end());
        }
        string order(letters.begin(), letters.end()); // sorted, so it's the first permutation
        do {
            if (isSorted(words, order)) {
                return order;
            }
        } while (next_permutation(order.begin(), order.end()));
        return "";
    }

private:
    static bool isSorted(const vector<string>& words, const string& order) {
        vector<string> translated = words;
        for (string& word : translated) {
            for (char& letter : word) {
                letter = 'a' + order.find(letter);
            }
        }
        return ranges::is_sorted(translated);
    }
};
