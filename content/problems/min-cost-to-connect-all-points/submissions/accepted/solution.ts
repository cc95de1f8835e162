function minCostConnectPoints(points: number[][]): number {
  const cost = points.map(() => Infinity); // of each point's cheapest cable to the network
  const outside = [...points.keys()].slice(1);
  let newest = points[0];
  let total = 0;
  while (outside.length > 0) {
    let closest = outside[0];
    for (const i of outside) {
      const cable = Math.abs(points[i][0] - newest[0]) + Math.abs(points[i][1] - newest[1]);
      cost[i] = Math.min(cost[i], cable);
      if (cost[i] < cost[closest]) closest = i;
    }
    outside.splice(outside.indexOf(closest), 1);
    total += cost[closest];
    newest = points[closest];
  }
  return total;
}
