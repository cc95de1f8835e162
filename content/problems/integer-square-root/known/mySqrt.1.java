class ForOnsite {
    long[] squareRoots(int[] values) {
        Solution solution = new Solution();
        long[] roots = new long[values.length];
        for (int i = 0; i < values.length; i++) {
            roots[i] = solution.mySqrt(values[i]);
        }
        return roots;
    }
}
