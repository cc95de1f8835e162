class FileSystem {
public:
    bool createPath(string path, int value) {
        string parent = path.substr(0, path.rfind('/'));
        if (!parent.empty() && !values.contains(parent)) {
            return false;
        }
        return values.try_emplace(path, value).second;
    }

    int get(string path) {
        auto found = values.find(path);
        return found == values.end() ? -1 : found->second;
    }

private:
    unordered_map<string, int> values;
};
