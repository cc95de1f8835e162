const forOnsite = (known) => ({
    firstBad(n, periods, limit) {
        const size = (version) => periods.reduce((sum, period) => sum + Math.floor(version / period), 0);
        globalThis.isBadVersion = (version) => size(version) > limit;
        return known("firstBadVersion", n);
    },
});
