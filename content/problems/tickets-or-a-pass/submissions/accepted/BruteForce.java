/// Tries every sequence of tickets and passes.
class Solution {
    int minFare(int[] fares, int passPrice, int passDays) {
        return best(fares, passPrice, passDays, 0);
    }

    private int best(int[] fares, int passPrice, int passDays, int day) {
        if (day >= fares.length) {
            return 0;
        }
        int withTicket = fares[day] + best(fares, passPrice, passDays, day + 1);
        int withPass = passPrice + best(fares, passPrice, passDays, day + passDays);
        return Math.min(withTicket, withPass);
    }
}
