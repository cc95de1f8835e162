class Entry {
  readonly children = new Map<string, Entry>();
  content = "";
  isFile = false;
}

class FileSystem {
  private readonly root = new Entry();

  ls(path: string): string[] {
    const entry = this.walk(path);
    if (entry.isFile) return [path.slice(path.lastIndexOf("/") + 1)];
    return [...entry.children.keys()].sort();
  }

  mkdir(path: string): void {
    this.walk(path);
  }

  addContentToFile(filePath: string, content: string): void {
    const file = this.walk(filePath);
    file.isFile = true;
    file.content += content;
  }

  readContentFromFile(filePath: string): string {
    return this.walk(filePath).content;
  }

  private walk(path: string): Entry {
    let entry = this.root;
    for (const name of path.split("/")) {
      if (name === "") continue;
      if (!entry.children.has(name)) entry.children.set(name, new Entry());
      entry = entry.children.get(name)!;
    }
    return entry;
  }
}
