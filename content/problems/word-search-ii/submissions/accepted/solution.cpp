class Solution {
public:
    vector<string> findWords(vector<string>& grid, vector<string>& words) {
        Node root;
        for (const string& word : words) {
            Node* node = &root;
            for (char letter : word) {
                auto& child = node->children[letter - 'a'];
                if (!child) {
                    child = make_unique<Node>();
                }
                node = child.get();
            }
            node->word = &word;
        }
        for (int row = 0; row < ssize(grid); row++) {
            for (int column = 0; column < ssize(grid[row]); column++) {
                search(grid, row, column, root);
            }
        }
        return found;
    }

private:
    struct Node {
        unique_ptr<Node> children[26];
        const string* word = nullptr; // that ends here
    };

    vector<string> found;

    // Continues the path that led to `parent` with this cell.
    void search(vector<string>& grid, int row, int column, Node& parent) {
        char letter = grid[row][column];
        if (letter == ' ' || !parent.children[letter - 'a']) { // a space is already on the path
            return;
        }
        Node& node = *parent.children[letter - 'a'];
        if (node.word) {
            found.push_back(*node.word);
            node.word = nullptr; // so that it's found only once
        }
        grid[row][column] = ' ';
        if (row > 0) {
            search(grid, row - 1, column, node);
        }
        if (row + 1 < ssize(grid)) {
            search(grid, row + 1, column, node);
        }
        if (column > 0) {
            search(grid, row, column - 1, node);
        }
        if (column + 1 < ssize(grid[row])) {
            search(grid, row, column + 1, node);
        }
        grid[row][column] = letter; // backtrack
    }
};
