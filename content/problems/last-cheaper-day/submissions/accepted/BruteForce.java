/// Scans backward from each day.
class Solution {
    int[] lastCheaperDay(int[] prices) {
        int[] result = new int[prices.length];
        for (int day = 0; day < prices.length; day++) {
            int earlier = day - 1;
            while (earlier >= 0 && prices[earlier] >= prices[day]) {
                earlier--;
            }
            result[day] = earlier;
        }
        return result;
    }
}
