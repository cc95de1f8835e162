class Solution {
public:
    vector<string> generateParenthesis(int n) {
        vector<string> result;
        string path(2 * n, ' ');
        extend(path, 0, 0, result);
        return result;
    }

private:
    static void extend(string& path, int opened, int closed, vector<string>& result) {
        int n = ssize(path) / 2;
        if (closed == n) {
            result.push_back(path);
        }
        if (opened < n) {
            path[opened + closed] = '(';
            extend(path, opened + 1, closed, result);
        }
        if (closed < opened) {
            path[opened + closed] = ')';
            extend(path, opened, closed + 1, result);
        }
    }
};
