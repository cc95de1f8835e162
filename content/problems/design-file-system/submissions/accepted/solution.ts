class FileSystem {
  private readonly values = new Map<string, number>();

  createPath(path: string, value: number): boolean {
    const parent = path.slice(0, path.lastIndexOf("/"));
    if (parent !== "" && !this.values.has(parent)) return false;
    if (this.values.has(path)) return false;
    this.values.set(path, value);
    return true;
  }

  get(path: string): number {
    return this.values.get(path) ?? -1;
  }
}
