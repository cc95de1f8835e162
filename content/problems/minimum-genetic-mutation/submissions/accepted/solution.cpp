class Solution {
public:
    int minMutation(string startGene, string endGene, vector<string>& bank) {
        unordered_set<string> unvisited(bank.begin(), bank.end());
        vector<string> level{startGene};
        for (int mutations = 0; !level.empty(); mutations++) {
            vector<string> next;
            for (const string& gene : level) {
                if (gene == endGene) {
                    return mutations;
                }
                for (int i = 0; i < ssize(gene); i++) {
                    string mutated = gene;
                    for (char letter : {'A', 'C', 'G', 'T'}) {
                        mutated[i] = letter;
                        if (unvisited.erase(mutated)) {
                            next.push_back(mutated);
                        }
                    }
                }
            }
            level = std::move(next);
        }
        return -1;
    }
};
