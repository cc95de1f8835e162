function validWordAbbreviation(word: string, abbr: string): boolean {
  let position = 0;
  let skip = 0;
  for (const c of abbr) {
    if (c >= "0" && c <= "9") {
      if (c === "0" && skip === 0) return false;
      skip = skip * 10 + Number(c);
    } else {
      position += skip;
      skip = 0;
      if (word[position] !== c) return false;
      position++;
    }
  }
  return position + skip === word.length;
}
