function isInterleave(s1: string, s2: string, s3: string): boolean {
  if (s1.length + s2.length !== s3.length) return false;
  const works = new Array<boolean>(s2.length + 1).fill(false); // for the first i letters of s1
  for (let i = 0; i <= s1.length; i++) {
    for (let j = 0; j <= s2.length; j++) {
      const fromFirst = i > 0 && works[j] && s1[i - 1] === s3[i + j - 1];
      const fromSecond = j > 0 && works[j - 1] && s2[j - 1] === s3[i + j - 1];
      works[j] = i + j === 0 || fromFirst || fromSecond;
    }
  }
  return works[s2.length];
}
