class Solution {
public:
    string decodeMessage(string key, string message) {
        unordered_map<char, char> table{{' ', ' '}};
        char next = 'a';
        for (char letter : key) {
            if (!table.contains(letter)) {
                table[letter] = next++;
            }
        }
        for (char& letter : message) {
            letter = table[letter];
        }
        return message;
    }
};
