function canPlaceFlowers(flowerbed: number[], n: number): boolean {
  let planted = 0;
  let leftEmpty = true;
  for (let i = 0; i < flowerbed.length; i++) {
    const rightEmpty = i === flowerbed.length - 1 || flowerbed[i + 1] === 0;
    if (leftEmpty && flowerbed[i] === 0 && rightEmpty) {
      planted++;
      leftEmpty = false;
    } else {
      leftEmpty = flowerbed[i] === 0;
    }
  }
  return planted >= n;
}
