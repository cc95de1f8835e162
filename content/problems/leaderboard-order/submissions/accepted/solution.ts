function leaderboard(points: number[], seconds: number[]): number[] {
  const players = [...points.keys()];
  return players.sort((a, b) => points[b] - points[a] || seconds[a] - seconds[b] || a - b);
}
