const forOnsite = (known) => ({
    minutesToSpread: (grid) => known("orangesRotting", grid.map((row) => Array.from(row, (cell) => ".HX".indexOf(cell)))),
});
