- line: if (best == null || last - first < best.last - best.first) {
  mutant: if (best == null || last - first <= best.last - best.first) {
  reason: it keeps the last of several equally short windows, and any of them is right
