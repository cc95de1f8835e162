type VersionCheck = (version: number) => boolean;

function solution(isBadVersion: VersionCheck) {
  return function (n: number): number {
    let low = 1;
    let high = n;
    while (low < high) {
      const middle = Math.floor((low + high) / 2);
      if (isBadVersion(middle)) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return low;
  };
}
