function restore(last: string): string {
  const rowsEndingIn = new Map<string, number[]>();
  for (let row = 0; row < last.length; row++) {
    if (!rowsEndingIn.has(last[row])) rowsEndingIn.set(last[row], []);
    rowsEndingIn.get(last[row])!.push(row);
  }
  // LF mapping: the k-th row that starts with a character is followed in the text by the k-th
  // row that ends in it.
  const following = [...rowsEndingIn.keys()].sort().flatMap((c) => rowsEndingIn.get(c)!);
  const text: string[] = [];
  for (let row = following[last.indexOf("$")]; last[row] !== "$"; row = following[row]) {
    text.push(last[row]);
  }
  return text.join("");
}
