function fullJustify(words: string[], maxWidth: number): string[] {
  const lines: string[] = [];
  let line: string[] = [];
  let characters = 0;
  for (const word of words) {
    if (characters + line.length + word.length > maxWidth) {
      lines.push(spread(line, maxWidth - characters, maxWidth));
      line = [];
      characters = 0;
    }
    line.push(word);
    characters += word.length;
  }
  lines.push(spread(line, line.length - 1, maxWidth));
  return lines;
}

// Distributes the spaces over the gaps, and pads the result on the right.
function spread(line: string[], spaces: number, width: number): string {
  let text = line[0];
  const gaps = line.length - 1;
  for (let gap = 0; gap < gaps; gap++) {
    const extra = gap < spaces % gaps ? 1 : 0;
    text += " ".repeat(Math.floor(spaces / gaps) + extra) + line[gap + 1];
  }
  return text.padEnd(width);
}
