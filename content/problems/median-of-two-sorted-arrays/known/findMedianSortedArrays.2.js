const forOnsite = (known) => ({
    medians(arrays, pairs) {
        // Solutions that merge often change their arguments. Copying long arrays would slow down all others.
        const own = (array) => (array.length <= 1000 ? Array.from(array) : array);
        return pairs.map(([i, j]) => known("findMedianSortedArrays", own(arrays[i]), own(arrays[j])));
    },
});
