class Table {
  readonly rows = new Map<number, string[]>(); // iterates in insertion order
  readonly width: number;
  nextId = 1;

  constructor(width: number) {
    this.width = width;
  }
}

class SQL {
  private readonly tables = new Map<string, Table>();
  private readonly missing = new Table(0); // no row fits, so it stays empty

  constructor(names: string[], columns: number[]) {
    names.forEach((name, i) => this.tables.set(name, new Table(columns[i])));
  }

  ins(name: string, row: string[]): boolean {
    const table = this.table(name);
    if (row.length !== table.width) return false;
    table.rows.set(table.nextId++, row);
    return true;
  }

  rmv(name: string, rowId: number): void {
    this.table(name).rows.delete(rowId);
  }

  sel(name: string, rowId: number, columnId: number): string {
    return this.table(name).rows.get(rowId)?.[columnId - 1] ?? "<null>";
  }

  exp(name: string): string[] {
    return Array.from(this.table(name).rows, ([id, row]) => [id, ...row].join(","));
  }

  private table(name: string): Table {
    return this.tables.get(name) ?? this.missing;
  }
}
