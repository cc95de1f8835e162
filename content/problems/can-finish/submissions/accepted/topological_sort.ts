function canFinish(numCourses: number, prerequisites: number[][]): boolean {
  const indegree = new Array<number>(numCourses).fill(0); // unfinished prerequisites
  const dependents = Array.from({ length: numCourses }, (): number[] => []);
  for (const [course, required] of prerequisites) {
    dependents[required].push(course);
    indegree[course]++;
  }

  const ready = [...indegree.keys()].filter((course) => indegree[course] === 0);
  for (let next = 0; next < ready.length; next++) {
    for (const course of dependents[ready[next]]) {
      if (--indegree[course] === 0) ready.push(course);
    }
  }
  return ready.length === numCourses; // courses on a cycle never become ready
}
