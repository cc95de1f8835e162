function canFinish(numCourses: number, prerequisites: number[][]): boolean {
  const dependents = Array.from({ length: numCourses }, (): number[] => []);
  for (const [course, required] of prerequisites) dependents[required].push(course);

  function reachesItself(start: number): boolean {
    const seen = new Set<number>();
    const stack = [start];
    while (stack.length > 0) {
      for (const course of dependents[stack.pop()!]) {
        if (!seen.has(course)) {
          seen.add(course);
          stack.push(course);
        }
      }
    }
    return seen.has(start);
  }

  for (let course = 0; course < numCourses; course++) {
    if (reachesItself(course)) return false;
  }
  return true;
}
