class Solution {
public:
    string reorganizeString(string s) {
        unordered_map<char, int> counts;
        for (char letter : s) {
            counts[letter]++;
        }
        vector<pair<char, int>> letters(counts.begin(), counts.end());
        ranges::sort(letters, [](auto a, auto b) { return a.second > b.second; });
        if (2 * letters[0].second > ssize(s) + 1) {
            return "";
        }
        string result(s.size(), ' ');
        int position = 0;
        for (auto [letter, count] : letters) {
            for (int copy = 0; copy < count; copy++) {
                result[position] = letter;
                position += 2;
                if (position >= ssize(result)) {
                    position = 1;
                }
            }
        }
        return result;
    }
};
