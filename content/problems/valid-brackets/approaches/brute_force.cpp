class Solution {
public:
    bool isValid(string s) {
        string rest = s;
        erase_if(rest, [](char c) { return !string_view("()[]{}").contains(c); });
        while (rest.contains("()") || rest.contains("[]") || rest.contains("{}")) {
            rest = withoutPairs(rest);
        }
        return rest.empty();
    }

private:
    // Removes the pairs that are adjacent in this text.
    static string withoutPairs(string_view text) {
        string kept;
        while (!text.empty()) {
            if (text.starts_with("()") || text.starts_with("[]") || text.starts_with("{}")) {
                text.remove_prefix(2);
            } else {
                kept += text.front();
                text.remove_prefix(1);
            }
        }
        return kept;
    }
};
