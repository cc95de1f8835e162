const forOnsite = (known) => ({
    palindromePartitions: (text) => known("minCut", text) + 1,
});
