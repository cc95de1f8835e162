function maxBookings(requests: number[][], cleanup: number): number {
  requests.sort((a, b) => a[1] - b[1]);
  let readyAt = 0;
  let accepted = 0;
  for (const [start, end] of requests) {
    if (start >= readyAt) {
      accepted++;
      readyAt = end + cleanup;
    }
  }
  return accepted;
}
