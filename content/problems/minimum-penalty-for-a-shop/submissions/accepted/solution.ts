function bestClosingTime(customers: string): number {
  let saved = 0; // compared with closing at 0
  let mostSaved = 0;
  let best = 0;
  for (let hour = 0; hour < customers.length; hour++) {
    saved += customers[hour] === "Y" ? 1 : -1;
    if (saved > mostSaved) {
      mostSaved = saved;
      best = hour + 1;
    }
  }
  return best;
}
