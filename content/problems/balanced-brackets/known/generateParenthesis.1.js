const forOnsite = (known) => ({
    balancedBrackets: (pairs, depth) =>
        known("generateParenthesis", pairs).filter((brackets) => {
            let open = 0;
            return [...brackets].every((bracket) => (open += bracket === "(" ? 1 : -1) <= depth);
        }),
});
