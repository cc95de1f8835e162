const forOnsite = (known) => ({
    networkDelay(nodes, links, source) {
        const times = links.map(([start, end, delay]) => [start + 1, end + 1, delay]);
        return known("networkDelayTime", times, nodes, source + 1);
    },
});
