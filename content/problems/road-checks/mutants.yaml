- line: 'int large = size[a] < size[b] ? b : a;'
  mutant: 'int large = true ? b : a;'
  reason: only changes which root is kept, and path compression alone keeps the trees flat
- line: 'int large = size[a] < size[b] ? b : a;'
  mutant: 'int large = false ? b : a;'
  reason: only changes which root is kept, and path compression alone keeps the trees flat
- line: 'int large = size[a] < size[b] ? b : a;'
  mutant: 'int large = size[a] <= size[b] ? b : a;'
  reason: only changes which root is kept, and path compression alone keeps the trees flat
- line: 'parent[x] = parent[parent[x]];'
  mutant: ';'
  reason: union by size alone keeps the trees flat
- line: 'Arrays.fill(size, 1);'
  mutant: ';'
  reason: only changes which root is kept, and path compression alone keeps the trees flat
- line: 'Arrays.fill(size, 1);'
  mutant: 'Arrays.fill(size, 0);'
  reason: only changes which root is kept, and path compression alone keeps the trees flat
- line: 'Arrays.fill(size, 1);'
  mutant: 'Arrays.fill(size, 2);'
  reason: only changes which root is kept, and path compression alone keeps the trees flat
- line: 'size[large] += size[small];'
  mutant: ';'
  reason: only changes which root is kept, and path compression alone keeps the trees flat
- line: 'size[large] += size[small];'
  mutant: 'size[large] -= size[small];'
  reason: only changes which root is kept, and path compression alone keeps the trees flat
- line: '} else if (a != b) {'
  mutant: '} else if (true) {'
  reason: a root stays its own parent, and the wrong size only changes which root is kept later
