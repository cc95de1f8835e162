class Solution {
public:
    int findCheapestPrice(int n, vector<vector<int>>& flights, int src, int dst, int k) {
        constexpr int UNREACHABLE = 1'000'000'000;
        vector<int> cheapest(n, UNREACHABLE);
        cheapest[src] = 0;
        for (int round = 0; round <= k; round++) {
            vector<int> next = cheapest; // so that each round adds only one flight
            for (const auto& flight : flights) {
                int price = cheapest[flight[0]] + flight[2];
                next[flight[1]] = min(next[flight[1]], price);
            }
            cheapest = move(next);
        }
        return cheapest[dst] < UNREACHABLE ? cheapest[dst] : -1;
    }
};
