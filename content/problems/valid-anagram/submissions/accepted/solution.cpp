class Solution {
public:
    bool isAnagram(string first, string second) {
        // Count in the first string minus count in the second.
        unordered_map<char, int> surplus;
        for (char character : first) {
            surplus[character]++;
        }
        for (char character : second) {
            surplus[character]--;
        }
        for (auto [character, count] : surplus) {
            if (count != 0) {
                return false;
            }
        }
        return true;
    }
};
