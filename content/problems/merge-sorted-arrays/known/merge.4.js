const forOnsite = (known) => ({
    merge: (first, count, second) => known("merge", first, count, second, second.length),
});
