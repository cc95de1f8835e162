function simplifyPath(path: string): string {
  const names: string[] = [];
  for (const part of path.split("/")) {
    if (part === "..") names.pop(); // does nothing at the root
    else if (part !== "" && part !== ".") names.push(part);
  }
  return "/" + names.join("/");
}
