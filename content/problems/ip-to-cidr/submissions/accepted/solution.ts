function ipToCIDR(ip: string, n: number): string[] {
  let start = ip.split(".").reduce((high, low) => high * 256 + Number(low), 0);
  const blocks: string[] = [];
  while (n > 0) {
    let bits = 31 - Math.clz32(n); // the position of its highest set bit
    while (start % 2 ** bits !== 0) bits--;
    blocks.push(`${format(start)}/${32 - bits}`);
    const size = 2 ** bits;
    start += size;
    n -= size;
  }
  return blocks;
}

function format(address: number): string {
  return [24, 16, 8, 0].map((shift) => (address >>> shift) & 255).join(".");
}
