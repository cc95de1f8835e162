class Solution {
    int countTotals(int[] stamps) {
        Set<Integer> totals = new HashSet<>(Set.of(0));
        for (int stamp : stamps) {
            for (int total : List.copyOf(totals)) {
                totals.add(total + stamp);
            }
        }
        return totals.size() - 1;
    }
}
