const forOnsite = (known) => ({
    spanningWeight: (nodes, edges) => known("minimumCost", nodes, edges.map(([a, b, price]) => [a + 1, b + 1, price])),
});
