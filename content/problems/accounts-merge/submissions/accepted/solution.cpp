class Solution {
public:
    vector<vector<string>> accountsMerge(vector<vector<string>>& accounts) {
        vector<int> parent(accounts.size());
        iota(parent.begin(), parent.end(), 0);
        map<string, int> owners; // sorted by email
        for (int i = 0; i < ssize(accounts); i++) {
            for (int j = 1; j < ssize(accounts[i]); j++) {
                int owner = owners.try_emplace(accounts[i][j], i).first->second;
                parent[root(parent, owner)] = root(parent, i);
            }
        }
        vector<vector<string>> people(accounts.size());
        for (const auto& [email, owner] : owners) {
            int account = root(parent, owner);
            if (people[account].empty()) {
                people[account].push_back(accounts[account][0]);
            }
            people[account].push_back(email);
        }
        erase_if(people, [](const auto& person) { return person.empty(); });
        return people;
    }

private:
    static int root(vector<int>& parent, int account) {
        while (parent[account] != account) {
            parent[account] = parent[parent[account]];
            account = parent[account];
        }
        return account;
    }
};
