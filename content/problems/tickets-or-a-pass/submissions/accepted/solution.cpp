class Solution {
public:
    int minFare(vector<int>& fares, int passPrice, int passDays) {
        int n = fares.size();
        vector<int> best(n + 1); // best[i]: the minimum cost from day i onward
        for (int i = n - 1; i >= 0; i--) {
            int withTicket = fares[i] + best[i + 1];
            int withPass = passPrice + best[min(i + passDays, n)];
            best[i] = min(withTicket, withPass);
        }
        return best[0];
    }
};
