// Ends each string with a semicolon, and escapes those inside.
class Solution {
public:
    string encode(vector<string>& strs) {
        string text;
        for (const string& each : strs) {
            for (char character : each) {
                if (character == '\\' || character == ';') {
                    text += '\\';
                }
                text += character;
            }
            text += ';';
        }
        return text;
    }

    vector<string> decode(string s) {
        vector<string> strs;
        string current;
        for (int i = 0; i < ssize(s); i++) {
            if (s[i] == '\\') {
                i++;
                current += s[i];
            } else if (s[i] == ';') {
                strs.push_back(current);
                current.clear();
            } else {
                current += s[i];
            }
        }
        return strs;
    }
};
