function findOrder(numCourses: number, prerequisites: number[][]): number[] {
  const indegree = new Array<number>(numCourses).fill(0); // prerequisites not taken yet
  const dependents: number[][] = Array.from({ length: numCourses }, () => []);
  for (const [course, prerequisite] of prerequisites) {
    dependents[prerequisite].push(course);
    indegree[course]++;
  }
  // `order` is also the queue: courses before `next` are taken, the others are available.
  const order = [...indegree.keys()].filter((course) => indegree[course] === 0);
  for (let next = 0; next < order.length; next++) {
    for (const course of dependents[order[next]]) {
      if (--indegree[course] === 0) order.push(course);
    }
  }
  return order.length === numCourses ? order : []; // courses on a cycle never become available
}
