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
- line: 'int largest = 1;'
  mutant: 'int largest = 0;'
  reason: the first merge always makes a team of two
- line: 'int largest = 1;'
  mutant: 'int largest = 2;'
  reason: the first merge always makes a team of two
