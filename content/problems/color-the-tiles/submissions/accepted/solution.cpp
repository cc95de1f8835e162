class Solution {
public:
    vector<string> colorTiles(string tiles) {
        vector<string> found;
        string path;
        explore(tiles, path, found);
        return found;
    }

private:
    void explore(const string& tiles, string& path, vector<string>& found) {
        int i = ssize(path);
        if (i == ssize(tiles)) {
            found.push_back(path);
            return;
        }
        string options = tiles[i] == '?' ? "rgb" : tiles.substr(i, 1);
        for (char color : options) {
            if (i > 0 && path.back() == color) {
                continue;
            }
            path.push_back(color);
            explore(tiles, path, found);
            path.pop_back();
        }
    }
};
