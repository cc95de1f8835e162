const forOnsite = (known) => ({
    squareRoots: (values) => values.map((value) => known("mySqrt", value)),
});
