class FileSystem {
public:
    vector<string> ls(string path) {
        const Entry& entry = walk(path);
        if (entry.isFile) {
            return {path.substr(path.rfind('/') + 1)};
        }
        vector<string> names;
        for (const auto& [name, child] : entry.children) {
            names.push_back(name);
        }
        ranges::sort(names);
        return names;
    }

    void mkdir(string path) {
        walk(path);
    }

    void addContentToFile(string filePath, string content) {
        Entry& file = walk(filePath);
        file.isFile = true;
        file.content += content;
    }

    string readContentFromFile(string filePath) {
        return walk(filePath).content;
    }

private:
    struct Entry {
        unordered_map<string, unique_ptr<Entry>> children;
        string content;
        bool isFile = false;
    };

    Entry root;

    Entry& walk(const string& path) {
        Entry* entry = &root;
        istringstream names(path.substr(1));
        for (string name; getline(names, name, '/');) {
            auto& child = entry->children[name];
            if (!child) {
                child = make_unique<Entry>();
            }
            entry = child.get();
        }
        return *entry;
    }
};
