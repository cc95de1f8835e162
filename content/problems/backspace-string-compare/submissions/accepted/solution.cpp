class Solution {
public:
    bool backspaceCompare(string s, string t) {
        int i = survivorBefore(ssize(s), s);
        int j = survivorBefore(ssize(t), t);
        while (i >= 0 && j >= 0 && s[i] == t[j]) {
            i = survivorBefore(i, s);
            j = survivorBefore(j, t);
        }
        return i < 0 && j < 0;
    }

private:
    // The index of the last letter before `end` that isn't deleted, or -1.
    static int survivorBefore(int end, const string& keys) {
        int i = end - 1;
        int backspaces = 0;
        while (i >= 0 && (backspaces > 0 || keys[i] == '#')) {
            backspaces += keys[i] == '#' ? 1 : -1;
            i--;
        }
        return i;
    }
};
