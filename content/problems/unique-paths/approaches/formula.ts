function uniquePaths(m: number, n: number): number {
  return binomial(m + n - 2, m - 1);
}

// The number of ways to choose k of n items.
function binomial(n: number, k: number): number {
  let ways = 1;
  for (let i = 1; i <= k; i++) {
    ways = (ways * (n - k + i)) / i; // exact: the ways to choose i of n - k + i items
  }
  return ways;
}
