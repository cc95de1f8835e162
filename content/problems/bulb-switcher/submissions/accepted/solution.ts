function bulbSwitch(n: number): number {
  // Only perfect squares have an odd number of divisors.
  return Math.floor(Math.sqrt(n));
}
