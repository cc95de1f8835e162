type Repeat = { times: number; start: number };

function decodeString(s: string): string {
  const output: string[] = [];
  const open: Repeat[] = [];
  let times = 0;
  for (const c of s) {
    if (c >= "0" && c <= "9") {
      times = 10 * times + Number(c);
    } else if (c === "[") {
      open.push({ times, start: output.length });
      times = 0;
    } else if (c === "]") {
      closeRepeat(open.pop()!, output);
    } else {
      output.push(c);
    }
  }
  return output.join("");
}

// The output already contains the part once, from `repeat.start` on.
function closeRepeat(repeat: Repeat, output: string[]): void {
  const end = output.length;
  for (let copy = 1; copy < repeat.times; copy++) {
    for (let i = repeat.start; i < end; i++) output.push(output[i]);
  }
}
