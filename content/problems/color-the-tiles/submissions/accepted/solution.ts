function colorTiles(tiles: string): string[] {
  const found: string[] = [];
  const path: string[] = [];

  function explore(i: number): void {
    if (i === tiles.length) {
      found.push(path.join(""));
      return;
    }
    const options = tiles[i] === "?" ? "rgb" : tiles[i];
    for (const color of options) {
      if (i > 0 && path[i - 1] === color) continue;
      path.push(color);
      explore(i + 1);
      path.pop();
    }
  }

  explore(0);
  return found;
}
