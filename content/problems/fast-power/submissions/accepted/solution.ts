function modularPowers(queries: bigint[][]): number[] {
  return queries.map(([base, exponent, modulus]) =>
    Number(power(base % modulus, exponent, modulus)),
  );
}

// Products take up to 62 bits, which is too many for a number.
function power(base: bigint, exponent: bigint, modulus: bigint): bigint {
  if (exponent === 0n) return 1n % modulus;
  const root = power(base, exponent / 2n, modulus);
  const square = (root * root) % modulus;
  return exponent % 2n === 0n ? square : (square * base) % modulus;
}
