function decodeMessage(key: string, message: string): string {
  const table = new Map([[" ", " "]]);
  let next = "a".charCodeAt(0);
  for (const letter of key) {
    if (!table.has(letter)) table.set(letter, String.fromCharCode(next++));
  }
  return Array.from(message, (letter) => table.get(letter)).join("");
}
