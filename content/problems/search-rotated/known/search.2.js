const forOnsite = (known) => ({
    positions: (ring, targets) => targets.map((target) => known("search", ring, target)),
});
