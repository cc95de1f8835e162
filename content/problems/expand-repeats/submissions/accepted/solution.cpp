class Solution {
public:
    string decodeString(string s) {
        string output;
        stack<Repeat> open;
        int times = 0;
        for (char c : s) {
            if (isdigit(c)) {
                times = 10 * times + (c - '0');
            } else if (c == '[') {
                open.push({times, output.size()});
                times = 0;
            } else if (c == ']') {
                close(open.top(), output);
                open.pop();
            } else {
                output.push_back(c);
            }
        }
        return output;
    }

private:
    struct Repeat {
        int times;
        size_t start; // where the repeated part begins in the output
    };

    // The output already contains the part once.
    static void close(Repeat repeat, string& output) {
        size_t length = output.size() - repeat.start;
        for (int copy = 1; copy < repeat.times; copy++) {
            output.append(output, repeat.start, length);
        }
    }
};
