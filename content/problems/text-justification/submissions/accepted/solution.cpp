class Solution {
public:
    vector<string> fullJustify(vector<string>& words, int maxWidth) {
        vector<string> lines;
        vector<string> line;
        int characters = 0;
        for (const string& word : words) {
            if (characters + ssize(line) + ssize(word) > maxWidth) {
                lines.push_back(spread(line, maxWidth - characters, maxWidth));
                line.clear();
                characters = 0;
            }
            line.push_back(word);
            characters += ssize(word);
        }
        lines.push_back(spread(line, ssize(line) - 1, maxWidth));
        return lines;
    }

private:
    // Distributes the spaces over the gaps, and pads the result on the right.
    static string spread(const vector<string>& line, int spaces, int width) {
        string text = line[0];
        int gaps = ssize(line) - 1;
        for (int gap = 0; gap < gaps; gap++) {
            int extra = gap < spaces % gaps ? 1 : 0;
            text.append(spaces / gaps + extra, ' ');
            text += line[gap + 1];
        }
        text.resize(width, ' ');
        return text;
    }
};
