class Solution {
public:
    vector<string> balancedBrackets(int pairs, int depth) {
        extend(pairs, 0, depth);
        return traces;
    }

private:
    vector<string> traces;
    string trace;

    // Completes the string in every way. There are `left` pairs to open and `open` pairs to close.
    void extend(int left, int open, int depth) {
        if (left + open == 0) {
            traces.push_back(trace);
        }
        if (left > 0 && open < depth) {
            trace.push_back('(');
            extend(left - 1, open + 1, depth);
            trace.pop_back();
        }
        if (open > 0) {
            trace.push_back(')');
            extend(left, open - 1, depth);
            trace.pop_back();
        }
    }
};
