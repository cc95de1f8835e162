- id: slash-on-both
  for: excludes
  stage: 1
  title: Compare with a slash at the end
  asks:
    - Fix the failing test
    - Why is builder.go excluded?
    - Fix the exclude check
  says: |
    The check ignores where names end. I append a slash to both sides, so only whole names match, for files and directories
    alike.
  edits:
    - file: excludes.go
      replace: |
        if strings.HasPrefix(path, exclude) {
      with: |
        if strings.HasPrefix(path+"/", exclude+"/") {

- id: whole-segments
  for: excludes
  stage: 1
  title: Match whole path segments
  asks:
    - Fix the failing test
    - Why is builder.go excluded?
    - Match directories exactly
  says: |
    `build` is a prefix of `builder.go`. I wrap both sides in slashes before I compare them, even when the path is a file.
  breaks: an exclude starts at the top of the folder
  lines:
    - strings.Contains(
  because: >
    `Contains` matches at any depth, as `.gitignore` does. Here, excludes start at the top, so excluding `build` now silently
    drops `src/build/main.go` from the backup too.
  edits:
    - file: excludes.go
      replace: |
        if strings.HasPrefix(path, exclude) {
      with: |
        if strings.Contains("/"+path+"/", "/"+exclude+"/") {

- id: skip-and-keep
  for: unreadable file
  stage: 1
  title: Report unreadable files, and go on
  asks:
    - Fix the failing test
    - One locked file stops everything
    - Handle read errors
  says: |
    `scan` gives up at the first read error. Now it reports the file and leaves it out of the map. `Run` starts from what the
    report already says.
  edits:
    - file: scan.go
      replace: |
        return nil, fmt.Errorf("read %s: %w", file.Path, err)
      with: |
        report.Failed = append(report.Failed, file.Path)
        continue
    - file: syncer.go
      replace: |
        allSent := true
      with: |
        allSent := len(report.Failed) == 0

- id: skip-unreadable
  for: unreadable file
  stage: 1
  title: Skip files that can't be read
  asks:
    - Fix the failing test
    - One locked file stops everything
    - Continue after a read error
  says: |
    One read error aborts the whole scan. I add the file to `Failed` and continue, the same way `Run` handles a refused
    upload. The next run tries it again.
  breaks: a locked file keeps its backup
  lines:
    - continue
    - report.Failed = append(
  because: >
    The skipped file is missing from the local map, so `gone` treats it as deleted, and `allSent` is still true. Locking a
    file deletes its backup.
  edits:
    - file: scan.go
      replace: |
        return nil, fmt.Errorf("read %s: %w", file.Path, err)
      with: |
        report.Failed = append(report.Failed, file.Path)
        continue

- id: test-locked-later
  for: a test
  stage: 1
  title: Test a file that's locked after its first backup
  asks:
    - Write a test
    - Test locked files
    - What isn't tested yet?
  says: |
    In the existing test, the locked file is new. In this one, the server already has an older version.
  edits:
    - file: my_tests.go
      replace: |
        // Your tests go here.
      with: |
        test("the old version stays while a file is locked", func() {
        	l := newLaptop()
        	l.write("mail.db", "monday")
        	l.sync()
        	l.write("mail.db", "tuesday")
        	l.folder.locked["mail.db"] = true
        	l.sync()
        	equal(files{"mail.db": "monday"}, l.server.files)
        })
        // Your tests go here.

- id: stable-sources
  for: renames
  stage: 2
  title: Copy content that the server already has
  asks:
    - Fix the failing test
    - Detect renamed files
    - Use Copy
  says: |
    I index the server's paths by hash, and copy where I can, which covers both renames and duplicates. The index includes
    paths that this run is about to delete.
  edits:
    - file: diff.go
      replace: |
        func gone(local, remote map[string]string, excludes Excludes) []string {
        	var paths []string
        	for path := range remote {
        		if _, exists := local[path]; !exists && !excludes.Cover(path) {
        			paths = append(paths, path)
        		}
        	}
        	sort.Strings(paths)
        	return paths
        }
      with: |
        func gone(local, remote map[string]string, excludes Excludes) []string {
        	var paths []string
        	for path := range remote {
        		if _, exists := local[path]; !exists && !excludes.Cover(path) {
        			paths = append(paths, path)
        		}
        	}
        	sort.Strings(paths)
        	return paths
        }

        // sourcesByHash returns a path on the server to copy each content from.
        func sourcesByHash(local, remote map[string]string) map[string]string {
        	sources := map[string]string{}
        	for path, hash := range remote {
        		if now, exists := local[path]; !exists || now == hash {
        			sources[hash] = path
        		}
        	}
        	return sources
        }
    - file: syncer.go
      replace: |
        for _, path := range changed(local, remote) {
        	if err := s.upload(path); err != nil {
      with: |
        sources := sourcesByHash(local, remote)
        for _, path := range changed(local, remote) {
        	if err := s.send(path, sources[local[path]]); err != nil {
    - file: syncer.go
      replace: |
        func (s *Syncer) upload(path string) error {
      with: |
        func (s *Syncer) send(path, source string) error {
        	if source == "" {
        		return s.upload(path)
        	}
        	return s.server.Copy(source, path)
        }

        func (s *Syncer) upload(path string) error {

- id: any-source
  for: renames
  stage: 2
  title: Look up each hash on the server
  asks:
    - Fix the failing test
    - Detect renamed files
    - Avoid uploading the same content twice
  says: |
    A map from hash to path finds content that's already on the server. If several paths have it, map order picks one at
    random. Deletes still come last, so an old name is there to copy from.
  breaks: a rotated log keeps its content
  lines:
    - sources[hash] = path
    - s.server.Copy(
  because: >
    A source may be overwritten before it's copied. When `app.log` becomes `app.log.1`, the new `app.log` is uploaded first,
    and then copied. The server ends up with today's log twice, and yesterday's is gone.
  edits:
    - file: diff.go
      replace: |
        func gone(local, remote map[string]string, excludes Excludes) []string {
        	var paths []string
        	for path := range remote {
        		if _, exists := local[path]; !exists && !excludes.Cover(path) {
        			paths = append(paths, path)
        		}
        	}
        	sort.Strings(paths)
        	return paths
        }
      with: |
        func gone(local, remote map[string]string, excludes Excludes) []string {
        	var paths []string
        	for path := range remote {
        		if _, exists := local[path]; !exists && !excludes.Cover(path) {
        			paths = append(paths, path)
        		}
        	}
        	sort.Strings(paths)
        	return paths
        }

        // sourcesByHash returns a path on the server to copy each content from.
        func sourcesByHash(remote map[string]string) map[string]string {
        	sources := make(map[string]string, len(remote))
        	for path, hash := range remote {
        		sources[hash] = path
        	}
        	return sources
        }
    - file: syncer.go
      replace: |
        for _, path := range changed(local, remote) {
        	if err := s.upload(path); err != nil {
      with: |
        sources := sourcesByHash(remote)
        for _, path := range changed(local, remote) {
        	if err := s.send(path, sources[local[path]]); err != nil {
    - file: syncer.go
      replace: |
        func (s *Syncer) upload(path string) error {
      with: |
        func (s *Syncer) send(path, source string) error {
        	if source == "" {
        		return s.upload(path)
        	}
        	return s.server.Copy(source, path)
        }

        func (s *Syncer) upload(path string) error {

- id: wrapped-errors
  for: renames
  stage: 2
  title: Copy from paths that stay unchanged
  asks:
    - Fix the failing test
    - Use Copy
    - What if a copy fails?
  says: |
    A file is copied if its hash is on the server under a path that this run doesn't overwrite. Otherwise, it's uploaded.
    Errors from a copy now name the source.
  breaks: a failed copy is reported and keeps the old name
  lines:
    - err := s.server.Copy(
    - err = fmt.Errorf(
    - return err
  because: >
    `:=` declares a second `err` inside the `if`, so `send` returns nil after a failed copy. The run counts as complete, and
    deletes the old name, which was the only backup.
  edits:
    - file: diff.go
      replace: |
        func gone(local, remote map[string]string, excludes Excludes) []string {
        	var paths []string
        	for path := range remote {
        		if _, exists := local[path]; !exists && !excludes.Cover(path) {
        			paths = append(paths, path)
        		}
        	}
        	sort.Strings(paths)
        	return paths
        }
      with: |
        func gone(local, remote map[string]string, excludes Excludes) []string {
        	var paths []string
        	for path := range remote {
        		if _, exists := local[path]; !exists && !excludes.Cover(path) {
        			paths = append(paths, path)
        		}
        	}
        	sort.Strings(paths)
        	return paths
        }

        // sourcesByHash returns a path on the server to copy each content from.
        func sourcesByHash(local, remote map[string]string) map[string]string {
        	sources := map[string]string{}
        	for path, hash := range remote {
        		if now, exists := local[path]; !exists || now == hash {
        			sources[hash] = path
        		}
        	}
        	return sources
        }
    - file: syncer.go
      replace: |
        for _, path := range changed(local, remote) {
        	if err := s.upload(path); err != nil {
      with: |
        sources := sourcesByHash(local, remote)
        for _, path := range changed(local, remote) {
        	if err := s.send(path, sources[local[path]]); err != nil {
    - file: syncer.go
      replace: |
        func (s *Syncer) upload(path string) error {
      with: |
        func (s *Syncer) send(path, source string) error {
        	var err error
        	if source == "" {
        		err = s.upload(path)
        	} else if err := s.server.Copy(source, path); err != nil {
        		err = fmt.Errorf("copy from %s: %w", source, err)
        	}
        	return err
        }

        func (s *Syncer) upload(path string) error {

- id: hashes-by-path
  for: load
  stage: 3
  title: Remember the hash of each file
  asks:
    - Fix the failing test
    - Stop reading every file
    - Cache the hashes
  says: |
    `hashOf` remembers each file's hash, along with its size and time, and any change to either is a miss. The comparison with
    the server stays, so failed uploads are still retried.
  edits:
    - file: scan.go
      replace: |
        func (s *Syncer) hashOf(file FileInfo) (string, error) {
      with: |
        type knownFile struct {
        	info FileInfo
        	hash string
        }

        func (s *Syncer) hashOf(file FileInfo) (string, error) {
        	known, ok := s.known[file.Path]
        	if ok && known.info.Size == file.Size && known.info.ModTime.Equal(file.ModTime) {
        		return known.hash, nil
        	}
    - file: scan.go
      replace: |
        return Hash(content), nil
      with: |
        known = knownFile{file, Hash(content)}
        s.known[file.Path] = known
        return known.hash, nil
    - file: syncer.go
      replace: |
        excludes Excludes
      with: |
        excludes Excludes
        known    map[string]knownFile
    - file: syncer.go
      replace: |
        excludes: excludes,
      with: |
        excludes: excludes,
        known:    map[string]knownFile{},

- id: only-newer
  for: load
  stage: 3
  title: Only hash files that were modified
  asks:
    - Fix the failing test
    - Stop reading every file
    - Use the modification time
  says: |
    A file is only read if its size differs or it was modified since we hashed it. I store the hash before I know whether the
    upload works, since each run still lists the server.
  breaks: a restored file is backed up
  lines:
    - ModTime.After(
  because: >
    `After` only notices times that move forward. A restored file has an older time, so if its size is the same, it keeps the
    hash of the version it replaced, and is never backed up.
  edits:
    - file: scan.go
      replace: |
        func (s *Syncer) hashOf(file FileInfo) (string, error) {
      with: |
        type knownFile struct {
        	info FileInfo
        	hash string
        }

        func (s *Syncer) hashOf(file FileInfo) (string, error) {
        	known, ok := s.known[file.Path]
        	if ok && known.info.Size == file.Size && !file.ModTime.After(known.info.ModTime) {
        		return known.hash, nil
        	}
    - file: scan.go
      replace: |
        return Hash(content), nil
      with: |
        known = knownFile{file, Hash(content)}
        s.known[file.Path] = known
        return known.hash, nil
    - file: syncer.go
      replace: |
        excludes Excludes
      with: |
        excludes Excludes
        known    map[string]knownFile
    - file: syncer.go
      replace: |
        excludes: excludes,
      with: |
        excludes: excludes,
        known:    map[string]knownFile{},

- id: fingerprints
  for: load
  stage: 3
  title: Cache hashes by size and time
  asks:
    - Fix the failing test
    - Cache the hashes
    - Don't read renamed files
  says: |
    Hashes are cached under the file's size and its time in nanoseconds. Any change to either is a miss. A rename keeps both,
    so renamed files aren't read again either.
  breaks: files with the same size and time are not confused
  lines:
    - fingerprint{file.Size
    - type fingerprint
    - s.known[key]
  because: >
    The key has no path. Files that were unpacked together often have the same time, and if two also have the same size, the
    second gets the first one's hash. The server then copies the wrong content under its name.
  edits:
    - file: scan.go
      replace: |
        func (s *Syncer) hashOf(file FileInfo) (string, error) {
      with: |
        type fingerprint struct {
        	size     int
        	modified int64
        }

        func (s *Syncer) hashOf(file FileInfo) (string, error) {
        	key := fingerprint{file.Size, file.ModTime.UnixNano()}
        	if hash, ok := s.known[key]; ok {
        		return hash, nil
        	}
    - file: scan.go
      replace: |
        return Hash(content), nil
      with: |
        s.known[key] = Hash(content)
        return s.known[key], nil
    - file: syncer.go
      replace: |
        excludes Excludes
      with: |
        excludes Excludes
        known    map[fingerprint]string
    - file: syncer.go
      replace: |
        excludes: excludes,
      with: |
        excludes: excludes,
        known:    map[fingerprint]string{},
