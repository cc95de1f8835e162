class Solution {
public:
    bool canConstruct(string ransomNote, string magazine) {
        unordered_map<char, int> available;
        for (char letter : magazine) {
            available[letter]++;
        }
        for (char letter : ransomNote) {
            if (--available[letter] < 0) {
                return false;
            }
        }
        return true;
    }
};
