const forOnsite = (known) => ({
    firstBad(n, periods, limit) {
        const size = (version) => periods.reduce((sum, period) => sum + Math.floor(version / period), 0);
        return known("solution", (version) => size(version) > limit)(n);
    },
});
