class ForOnsite {
    long maxWindowSum(int[] values, int k) {
        return Math.round(new Solution().findMaxAverage(values, k) * k);
    }
}
