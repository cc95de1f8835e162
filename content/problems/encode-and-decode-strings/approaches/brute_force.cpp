// Writes each byte as a number, and a semicolon after each string.
class Solution {
public:
    string encode(vector<string>& strs) {
        string text;
        for (const string& each : strs) {
            for (unsigned char code : each) { // a plain char can be negative
                text += to_string(code) + ' ';
            }
            text += ';';
        }
        return text;
    }

    vector<string> decode(string s) {
        vector<string> strs;
        string current;
        int code = 0;
        for (char character : s) {
            if (character == ';') {
                strs.push_back(current);
                current.clear();
            } else if (character == ' ') {
                current += static_cast<char>(code);
                code = 0;
            } else {
                code = 10 * code + (character - '0');
            }
        }
        return strs;
    }
};
