class SQL {
public:
    SQL(vector<string>& names, vector<int>& columns) {
        for (int i = 0; i < ssize(names); i++) {
            tables[names[i]].width = columns[i];
        }
    }

    bool ins(string name, vector<string>& row) {
        Table& target = table(name);
        if (ssize(row) != target.width) {
            return false;
        }
        target.rows[target.nextId++] = row;
        return true;
    }

    void rmv(string name, int rowId) {
        table(name).rows.erase(rowId);
    }

    string sel(string name, int rowId, int columnId) {
        const Table& source = table(name);
        if (!source.rows.contains(rowId) || columnId > source.width) {
            return "<null>";
        }
        return source.rows.at(rowId)[columnId - 1];
    }

    vector<string> exp(string name) {
        vector<string> lines;
        for (const auto& [id, row] : table(name).rows) {
            string line = to_string(id);
            for (const string& cell : row) {
                line += "," + cell;
            }
            lines.push_back(line);
        }
        return lines;
    }

private:
    struct Table {
        map<int, vector<string>> rows; // stays sorted by ID, for O(log r) per lookup
        int width = 0;
        int nextId = 1;
    };

    unordered_map<string, Table> tables;
    Table missing; // no row fits, so it stays empty

    Table& table(const string& name) {
        auto found = tables.find(name);
        return found == tables.end() ? missing : found->second;
    }
};
