const forOnsite = (known) => ({
    captureRegions(board) {
        const cells = board.map((row) => [...row]);
        known("solve", cells);
        return cells.map((row) => row.join(""));
    },
});
