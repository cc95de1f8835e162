struct ForOnsite {
    vector<string> balancedBrackets(int pairs, int depth) {
        vector<string> kept;
        for (const string& brackets : Solution().generateParenthesis(pairs)) {
            int open = 0, most = 0;
            for (char bracket : brackets) {
                open += bracket == '(' ? 1 : -1;
                if (open > most) most = open;
            }
            if (most <= depth) kept.push_back(brackets);
        }
        return kept;
    }
};
