class Solution {
public:
    string customSortString(string order, string s) {
        array<int, 26> counts{};
        for (char letter : s) {
            counts[letter - 'a']++;
        }
        string result;
        for (char letter : order) {
            result.append(counts[letter - 'a'], letter);
            counts[letter - 'a'] = 0;
        }
        for (char letter = 'a'; letter <= 'z'; letter++) {
            result.append(counts[letter - 'a'], letter);
        }
        return result;
    }
};
