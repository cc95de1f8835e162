const forOnsite = (known) => ({
    maxWindowSum: (values, k) => Math.round(known("findMaxAverage", values, k) * k),
});
