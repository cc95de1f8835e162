- id: clone-on-return
  for: shared config
  stage: 1
  title: Copy the config on the way out
  asks:
    - Fix the failing test
    - Handlers share one map
    - Return a copy
  says: |
    Copying the struct doesn't copy its map. `clone` builds a new map and a new slice, and `Get` calls it on every path,
    including the first fetch.
  edits:
    - file: config.go
      replace: |
        func (c Config) Enabled(key string) bool {
        	return c.Values[key] != ""
        }
      with: |
        func (c Config) Enabled(key string) bool {
        	return c.Values[key] != ""
        }

        func (c Config) clone() Config {
        	copied := make(map[string]string, len(c.Values))
        	for key, value := range c.Values {
        		copied[key] = value
        	}
        	c.Values = copied
        	c.Hosts = append(c.Hosts[:0:0], c.Hosts...)
        	return c
        }
    - file: cache.go
      replace: |
        return c.load(name)
      with: |
        config, err := c.load(name)
        if err != nil {
        	return Config{}, err
        }
        return config.clone(), nil

- id: clone-values
  for: shared config
  stage: 1
  title: Give each caller a clone
  asks:
    - Fix the failing test
    - Handlers share one map
    - Protect the cached config
  says: |
    Callers get the same map that's in the cache. `Get` now returns a clone. What goes into the cache isn't copied, because
    the source hands us a new one each time.
  breaks: callers own every part of their config
  lines:
    - c.Hosts[:0]
  because: >
    `c.Hosts[:0]` keeps the same array, so `append` copies the hosts onto themselves. A handler that sorts or shuffles its
    hosts changes them for everybody. `c.Hosts[:0:0]` would force a new array.
  edits:
    - file: config.go
      replace: |
        func (c Config) Enabled(key string) bool {
        	return c.Values[key] != ""
        }
      with: |
        func (c Config) Enabled(key string) bool {
        	return c.Values[key] != ""
        }

        func (c Config) clone() Config {
        	copied := make(map[string]string, len(c.Values))
        	for key, value := range c.Values {
        		copied[key] = value
        	}
        	c.Values = copied
        	c.Hosts = append(c.Hosts[:0], c.Hosts...)
        	return c
        }
    - file: cache.go
      replace: |
        return c.load(name)
      with: |
        config, err := c.load(name)
        if err != nil {
        	return Config{}, err
        }
        return config.clone(), nil

- id: stale-or-forget
  for: outage
  stage: 1
  title: Fall back to the cached config
  asks:
    - Fix the failing test
    - Survive an outage
    - Serve the old config
  says: |
    If the fetch fails, I return the old config while it's less than ten minutes old, and swallow the error. I leave its
    timestamp alone. `ErrNotFound` is handled first.
  edits:
    - file: cache.go
      replace: |
        import (
      with: |
        import (
        	"errors"
    - file: cache.go
      replace: |
        config, err := c.fetch(name)
      with: |
        config, err := c.fetch(name)
        if errors.Is(err, ErrNotFound) {
        	c.entries.remove(name)
        } else if err != nil && ok && c.since(cached.fetched) < UsableFor {
        	return cached.config, nil
        }

- id: stale-unless-deleted
  for: outage
  stage: 1
  title: Serve stale configs during an outage
  asks:
    - Fix the failing test
    - Survive an outage
    - Tell outages from deleted configs
  says: |
    During an outage, `load` returns the last good config for up to ten minutes. `ErrNotFound` doesn't count as an outage, so
    a deleted config still returns its error.
  breaks: a deleted config does not come back in an outage
  lines:
    - outage :=
    - if outage &&
  because: >
    `ErrNotFound` is passed on, but the old entry stays in the cache. If the source goes down a minute later, the deleted
    config is back.
  edits:
    - file: cache.go
      replace: |
        import (
      with: |
        import (
        	"errors"
    - file: cache.go
      replace: |
        config, err := c.fetch(name)
      with: |
        config, err := c.fetch(name)
        outage := err != nil && !errors.Is(err, ErrNotFound)
        if outage && ok && c.since(cached.fetched) < UsableFor {
        	return cached.config, nil
        }

- id: test-hosts
  for: a test
  stage: 1
  title: Test a handler that changes its hosts
  asks:
    - Write a test
    - Test the copy
    - What isn't tested yet?
  says: |
    The existing test only changes `Values`. This one changes `Hosts`.
  edits:
    - file: my_tests.go
      replace: |
        // Your tests go here.
      with: |
        test("one handler cannot change another handler's hosts", func() {
        	s := newService()
        	s.source.set("web", Config{Hosts: []string{"a", "b"}})
        	s.get("web").Hosts[0] = "localhost"
        	equal([]string{"a", "b"}, s.get("web").Hosts)
        })
        // Your tests go here.

- id: merge-on-get
  for: inheritance
  stage: 2
  title: Walk up the chain on every Get
  asks:
    - Fix the failing test
    - Implement Parent
    - Merge a config with its parents
  says: |
    I start with a copy of the config, and go from the nearest ancestor to the farthest, so nearer values win. Each ancestor
    goes through `load`, and is cached by itself.
  edits:
    - file: config.go
      replace: |
        type Config struct {
        	Parent string
        	Values map[string]string
        	Hosts  []string
      with: |
        type Config struct {
        	Parent string
        	Values map[string]string
        	Hosts  []string
        }

        // inherit fills in what c doesn't set.
        func (c *Config) inherit(parent Config) {
        	for key, value := range parent.Values {
        		if _, set := c.Values[key]; !set {
        			c.Values[key] = value
        		}
        	}
        	if len(c.Hosts) == 0 {
        		c.Hosts = parent.Hosts
        	}
    - file: cache.go
      replace: |
        return config.clone(), nil
      with: |
        merged := config.clone()
        seen := map[string]bool{name: true}
        for config.Parent != "" {
        	if seen[config.Parent] {
        		return Config{}, fmt.Errorf("config %s: %w", name, ErrCycle)
        	}
        	seen[config.Parent] = true
        	if config, err = c.load(config.Parent); err != nil {
        		return Config{}, err
        	}
        	merged.inherit(config.clone())
        }
        return merged, nil

- id: fill-blanks
  for: inheritance
  stage: 2
  title: Fill in missing settings from the ancestors
  asks:
    - Fix the failing test
    - Implement Parent
    - Inherit values and hosts
  says: |
    `Get` loads one ancestor after another, and fills in what's still missing. The result isn't cached, so this happens on
    every call. A set of names detects cycles.
  breaks: an empty value overrides the parent
  lines:
    - c.Values[key] == ""
  because: >
    A missing key and an empty value look the same in this check. A service that turns a feature off with an empty value gets
    it back from its parent.
  edits:
    - file: config.go
      replace: |
        type Config struct {
        	Parent string
        	Values map[string]string
        	Hosts  []string
      with: |
        type Config struct {
        	Parent string
        	Values map[string]string
        	Hosts  []string
        }

        // inherit fills in what c doesn't set.
        func (c *Config) inherit(parent Config) {
        	for key, value := range parent.Values {
        		if c.Values[key] == "" {
        			c.Values[key] = value
        		}
        	}
        	if len(c.Hosts) == 0 {
        		c.Hosts = parent.Hosts
        	}
    - file: cache.go
      replace: |
        return config.clone(), nil
      with: |
        merged := config.clone()
        seen := map[string]bool{name: true}
        for config.Parent != "" {
        	if seen[config.Parent] {
        		return Config{}, fmt.Errorf("config %s: %w", name, ErrCycle)
        	}
        	seen[config.Parent] = true
        	if config, err = c.load(config.Parent); err != nil {
        		return Config{}, err
        	}
        	merged.inherit(config.clone())
        }
        return merged, nil

- id: clone-once
  for: inheritance
  stage: 2
  title: Merge the chain, then copy once
  asks:
    - Fix the failing test
    - Merge a config with its parents
    - Avoid extra copies
  says: |
    `Get` follows the parents, and adds each key that isn't set yet. It clones only once, at the end, so callers still own the
    result, however long the chain is.
  breaks: a change to a parent reaches its children
  lines:
    - merged := config
    - merged.inherit(
    - c.Values[key] = value
  because: >
    `merged` shares its map with the cache, so inherited values are written into the child's entry, without a lock. From then
    on, they look like its own, and invalidating the parent doesn't change them.
  edits:
    - file: config.go
      replace: |
        type Config struct {
        	Parent string
        	Values map[string]string
        	Hosts  []string
      with: |
        type Config struct {
        	Parent string
        	Values map[string]string
        	Hosts  []string
        }

        // inherit fills in what c doesn't set.
        func (c *Config) inherit(parent Config) {
        	if c.Values == nil {
        		c.Values = map[string]string{}
        	}
        	for key, value := range parent.Values {
        		if _, set := c.Values[key]; !set {
        			c.Values[key] = value
        		}
        	}
        	if len(c.Hosts) == 0 {
        		c.Hosts = parent.Hosts
        	}
    - file: cache.go
      replace: |
        return config.clone(), nil
      with: |
        merged := config
        seen := map[string]bool{name: true}
        for config.Parent != "" {
        	if seen[config.Parent] {
        		return Config{}, fmt.Errorf("config %s: %w", name, ErrCycle)
        	}
        	seen[config.Parent] = true
        	if config, err = c.load(config.Parent); err != nil {
        		return Config{}, err
        	}
        	merged.inherit(config)
        }
        return merged.clone(), nil

- id: lock-per-name
  for: load
  stage: 3
  title: Lock each name while it loads
  asks:
    - Fix the failing test
    - Prevent the stampede
    - Share one fetch
    - Back off after failures
  says: |
    Each name gets a mutex, which `load` holds during the fetch. Whoever comes next finds the new entry or the recorded
    failure. `Invalidate` takes the same mutex, so it may have to wait for the network.
  edits:
    - file: cache.go
      replace: |
        "fmt"
      with: |
        "fmt"
        "sync"
    - file: cache.go
      replace: |
        UsableFor = 10 * time.Minute
      with: |
        UsableFor = 10 * time.Minute
        PauseFor  = 5 * time.Second
    - file: cache.go
      replace: |
        type Cache struct {
        	source  Source
        	clock   func() time.Time
        	entries entries
      with: |
        type Cache struct {
        	source  Source
        	clock   func() time.Time
        	entries entries
        	gates   sync.Map // *gate by name
        }

        // gate lets one goroutine at a time work on a name.
        type gate struct {
        	sync.Mutex
        	err    error
        	failed time.Time
    - file: cache.go
      replace: |
        func (c *Cache) Invalidate(name string) {
      with: |
        func (c *Cache) Invalidate(name string) {
        	g := c.gate(name)
        	g.Lock()
        	defer g.Unlock()
        	g.err = nil
    - file: cache.go
      replace: |
        func (c *Cache) load(name string) (Config, error) {
      with: |
        func (c *Cache) gate(name string) *gate {
        	g, _ := c.gates.LoadOrStore(name, &gate{})
        	return g.(*gate)
        }

        func (c *Cache) load(name string) (Config, error) {
        	g := c.gate(name)
        	g.Lock()
        	defer g.Unlock()
    - file: cache.go
      replace: |
        config, err := c.source.Fetch(name)
      with: |
        g := c.gate(name)
        if g.err != nil && c.since(g.failed) < PauseFor {
        	return Config{}, g.err
        }
        config, err := c.source.Fetch(name)
        g.err, g.failed = err, c.clock()

- id: single-flight
  for: load
  stage: 3
  title: Let goroutines join a fetch in flight
  asks:
    - Fix the failing test
    - Prevent the stampede
    - Use singleflight
  says: |
    The first goroutine registers its fetch, and the others wait for the result. A failed fetch stays registered for five
    seconds. `Invalidate` drops the registration, so later callers start a new one.
  breaks: a fetch that began before a change does not undo it
  lines:
    - c.entries.put(
    - delete(c.flights, name)
  because: >
    `Invalidate` can't stop a fetch that's under way. That fetch returns with the old config and stores it as fresh, so the
    change is undone for 30 seconds.
  edits:
    - file: cache.go
      replace: |
        "fmt"
      with: |
        "fmt"
        "sync"
    - file: cache.go
      replace: |
        UsableFor = 10 * time.Minute
      with: |
        UsableFor = 10 * time.Minute
        PauseFor  = 5 * time.Second
    - file: cache.go
      replace: |
        type Cache struct {
        	source  Source
        	clock   func() time.Time
        	entries entries
      with: |
        type Cache struct {
        	source  Source
        	clock   func() time.Time
        	entries entries

        	mu      sync.Mutex
        	flights map[string]*flight
        }

        // flight is one fetch, which goroutines share.
        type flight struct {
        	once   sync.Once
        	config Config
        	err    error
        	until  time.Time // Zero while it's under way.
    - file: cache.go
      replace: |
        return &Cache{source: source, clock: clock}
      with: |
        return &Cache{source: source, clock: clock, flights: map[string]*flight{}}
    - file: cache.go
      replace: |
        func (c *Cache) Invalidate(name string) {
      with: |
        func (c *Cache) Invalidate(name string) {
        	c.mu.Lock()
        	defer c.mu.Unlock()
        	delete(c.flights, name)
    - file: cache.go
      replace: |
        config, err := c.source.Fetch(name)
        if err == nil {
        	c.entries.put(name, entry{config, c.clock()})
        }
        return config, err
      with: |
        c.mu.Lock()
        f := c.flights[name]
        if f == nil || !f.until.IsZero() && !c.clock().Before(f.until) {
        	f = &flight{}
        	c.flights[name] = f
        }
        c.mu.Unlock()

        f.once.Do(func() {
        	f.config, f.err = c.source.Fetch(name)
        	c.mu.Lock()
        	defer c.mu.Unlock()
        	f.until = c.clock().Add(PauseFor)
        	if f.err == nil {
        		c.entries.put(name, entry{f.config, c.clock()})
        	}
        })
        return f.config, f.err

- id: last-outcome
  for: load
  stage: 3
  title: Serialize loads, and remember the last failure
  asks:
    - Fix the failing test
    - Share one fetch
    - Back off after failures
  says: |
    A mutex for each name lets one goroutine fetch while the others wait. After a failure, `fetch` only asks again once five
    seconds have passed. The mutexes are never removed from their map.
  breaks: steady traffic does not prolong the pause
  lines:
    - g.err, g.failed = err, c.clock()
    - c.since(g.failed)
  because: >
    `failed` is also renewed when the failure is only reused. As long as a request comes at least every five seconds, the
    pause never ends, and the cache never notices that the source is back.
  edits:
    - file: cache.go
      replace: |
        "fmt"
      with: |
        "fmt"
        "sync"
    - file: cache.go
      replace: |
        UsableFor = 10 * time.Minute
      with: |
        UsableFor = 10 * time.Minute
        PauseFor  = 5 * time.Second
    - file: cache.go
      replace: |
        type Cache struct {
        	source  Source
        	clock   func() time.Time
        	entries entries
      with: |
        type Cache struct {
        	source  Source
        	clock   func() time.Time
        	entries entries
        	gates   sync.Map // *gate by name
        }

        // gate lets one goroutine at a time work on a name.
        type gate struct {
        	sync.Mutex
        	err    error
        	failed time.Time
    - file: cache.go
      replace: |
        func (c *Cache) Invalidate(name string) {
      with: |
        func (c *Cache) Invalidate(name string) {
        	g := c.gate(name)
        	g.Lock()
        	defer g.Unlock()
        	g.err = nil
    - file: cache.go
      replace: |
        func (c *Cache) load(name string) (Config, error) {
      with: |
        func (c *Cache) gate(name string) *gate {
        	g, _ := c.gates.LoadOrStore(name, &gate{})
        	return g.(*gate)
        }

        func (c *Cache) load(name string) (Config, error) {
        	g := c.gate(name)
        	g.Lock()
        	defer g.Unlock()
    - file: cache.go
      replace: |
        config, err := c.source.Fetch(name)
      with: |
        g := c.gate(name)
        config, err := Config{}, g.err
        if err == nil || c.since(g.failed) >= PauseFor {
        	config, err = c.source.Fetch(name)
        }
        g.err, g.failed = err, c.clock()
