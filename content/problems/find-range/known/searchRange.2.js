const forOnsite = (known) => ({
    ranges: (sorted, targets) => targets.map((target) => known("searchRange", sorted, target)),
});
