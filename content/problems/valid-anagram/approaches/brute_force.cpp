class Solution {
public:
    bool isAnagram(string s, string t) {
        string left = t;
        for (char character : s) {
            size_t at = left.find(character);
            if (at == string::npos) {
                return false;
            }
            left.erase(at, 1);
        }
        return left.empty();
    }
};
