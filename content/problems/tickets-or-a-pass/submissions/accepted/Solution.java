class Solution {
    int minFare(int[] fares, int passPrice, int passDays) {
        int n = fares.length;
        int[] best = new int[n + 1]; // best[i]: the minimum cost from day i onward
        for (int i = n - 1; i >= 0; i--) {
            int withTicket = fares[i] + best[i + 1];
            int withPass = passPrice + best[Math.min(i + passDays, n)];
            best[i] = Math.min(withTicket, withPass);
        }
        return best[0];
    }
}
