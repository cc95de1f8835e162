class Solution {
public:
    vector<vector<string>> findDuplicate(vector<string>& paths) {
        unordered_map<string, vector<string>> byContent;
        for (const string& listing : paths) {
            istringstream parts(listing);
            string directory;
            parts >> directory;
            for (string file; parts >> file;) {
                size_t open = file.find('(');
                byContent[file.substr(open)].push_back(directory + "/" + file.substr(0, open));
            }
        }
        vector<vector<string>> groups;
        for (auto& [content, group] : byContent) {
            if (group.size() > 1) {
                groups.push_back(move(group));
            }
        }
        return groups;
    }
};
