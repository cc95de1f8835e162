- id: whole-intervals
  for: starved client
  stage: 1
  title: Advance the bucket by whole intervals
  asks:
    - Fix the failing test
    - Why does the bucket never refill?
    - A client that retries quickly is locked out
  says: |
    The division rounds down to zero for frequent calls, but `refilled` still jumps ahead. Now it only moves by the intervals
    that became tokens, so it can lag behind the clock. A full bucket resets it.
  edits:
    - file: bucket.go
      replace: |
        b.refilled = now
        if b.tokens > b.rate.Burst {
      with: |
        b.refilled = b.refilled.Add(time.Duration(earned) * b.rate.Every)
        if b.tokens >= b.rate.Burst {
    - file: bucket.go
      replace: |
        b.tokens = b.rate.Burst
      with: |
        b.tokens = b.rate.Burst
        b.refilled = now

- id: only-when-earned
  for: starved client
  stage: 1
  title: Leave the bucket alone until it earns a token
  asks:
    - Fix the failing test
    - Why does the bucket never refill?
    - Fix the integer division in refill
  says: |
    Each call resets `refilled`, even when less than one interval has passed, so a fast client never earns anything. Now it
    stays put until there's a token to add or the bucket is full, so the time adds up.
  breaks: time between tokens is never lost
  lines:
    - earned > 0
    - b.refilled = now
  because: >
    When a token is earned, `refilled = now` still drops the rest. A client that asks every 0.7 seconds gets a token every 1.4
    seconds instead of every second.
  edits:
    - file: bucket.go
      replace: |
        b.tokens += earned
        b.refilled = now
      with: |
        if earned > 0 || b.tokens == b.rate.Burst {
        	b.tokens += earned
        	b.refilled = now
        }

- id: truncate-day
  for: midnight
  stage: 1
  title: Compute the day from absolute time
  asks:
    - Fix the failing test
    - The quota resets at the wrong time
    - Use UTC for days
  says: |
    The day came from the server's time zone. `dayOf` now converts first. For the wait, I truncate to 24 hours, which ignores
    the zone, so no conversion is needed there.
  edits:
    - file: days.go
      replace: |
        return now.Format("2006-01-02")
      with: |
        return now.UTC().Format("2006-01-02")
    - file: days.go
      replace: |
        year, month, day := now.Date()
        return time.Date(year, month, day+1, 0, 0, 0, 0, now.Location()).Sub(now)
      with: |
        return now.Truncate(24 * time.Hour).Add(24 * time.Hour).Sub(now)

- id: utc-days
  for: midnight
  stage: 1
  title: Use UTC for the day and for midnight
  asks:
    - Fix the failing test
    - The quota resets at the wrong time
    - Fix the time zone
  says: |
    Both functions used the server's time zone. `dayOf` now formats the date in UTC, and `untilTomorrow` builds midnight in
    UTC. `day+1` can be 32, but `time.Date` normalizes that.
  breaks: a client over its quota is told to wait until midnight UTC
  lines:
    - now.Date()
    - time.UTC
  because: >
    `now.Date()` still returns the local date. At 22:30 UTC, it's already tomorrow in Tokyo, so a server there tells clients
    to wait 25.5 hours instead of 90 minutes. In California, the wait is negative all evening, so the quota isn't enforced.
  edits:
    - file: days.go
      replace: |
        return now.Format("2006-01-02")
      with: |
        return now.UTC().Format("2006-01-02")
    - file: days.go
      replace: |
        year, month, day := now.Date()
        return time.Date(year, month, day+1, 0, 0, 0, 0, now.Location()).Sub(now)
      with: |
        year, month, day := now.Date()
        return time.Date(year, month, day+1, 0, 0, 0, 0, time.UTC).Sub(now)

- id: test-uneven
  for: a test
  stage: 1
  title: Test a client that asks at uneven times
  asks:
    - Write a test
    - Test the bucket
    - What isn't tested yet?
  says: |
    No test makes a request partway through an interval and then checks the next token. This one does.
  edits:
    - file: my_tests.go
      replace: |
        // Your tests go here.
      with: |
        test("half an interval counts toward the next token", func() {
        	g := newGateway(Plan{Rate: Rate{Burst: 3, Every: 1000 * ms}, Daily: 100})
        	g.send("web", 3)
        	g.pass(1500 * ms)
        	equal(1, g.send("web", 2))
        	g.pass(500 * ms)
        	equal(1, g.send("web", 2))
        })
        // Your tests go here.

- id: second-bucket
  for: key limits
  stage: 2
  title: Give limited keys a second bucket
  asks:
    - Fix the failing test
    - Enforce the rate of a key
    - Add a bucket per key
  says: |
    A key with a rate gets its own bucket in the same map. The request has to pass both buckets before it takes from either,
    so a busy batch job can't drain the shared one.
  edits:
    - file: limiter.go
      replace: |
        wait := shared.wait(now)
      with: |
        wait := shared.wait(now)
        var own *bucket
        if key.Rate != nil {
        	own = l.bucket("key/"+key.ID, *key.Rate, now)
        	wait = longer(wait, own.wait(now))
        }
    - file: limiter.go
      replace: |
        shared.take()
      with: |
        shared.take()
        if own != nil {
        	own.take()
        }

- id: key-first
  for: key limits
  stage: 2
  title: Check the key before the account
  asks:
    - Fix the failing test
    - Enforce the rate of a key
    - Stop a batch job from using all tokens
  says: |
    The key's bucket comes first. If it's empty, its wait joins the others, and the account isn't charged, so a busy batch job
    can't drain the shared bucket.
  breaks: a key keeps its token when the account refuses
  lines:
    - own.take()
  because: >
    The key's token is gone before the account has agreed. While the account is at its limit, refused requests empty the key's
    bucket, and the key stays locked out after the account has recovered.
  edits:
    - file: limiter.go
      replace: |
        shared := l.bucket("account/"+key.Account, plan.Rate, now)
        wait := shared.wait(now)
      with: |
        var keyWait time.Duration
        if key.Rate != nil {
        	own := l.bucket("key/"+key.ID, *key.Rate, now)
        	if keyWait = own.wait(now); keyWait == 0 {
        		own.take()
        	}
        }
        shared := l.bucket("account/"+key.Account, plan.Rate, now)
        wait := longer(keyWait, shared.wait(now))

- id: bucket-list
  for: key limits
  stage: 2
  title: Check all buckets, then take from all
  asks:
    - Fix the failing test
    - Add a bucket per key
    - Check both limits
  says: |
    I collect the buckets that apply to the request, and go through them twice. The second loop takes the tokens without
    checking again, because we still hold the lock.
  breaks: the longest wait wins
  lines:
    - wait = b.wait(now)
    - break
  because: >
    The loop stops at the first empty bucket. If the account has a token in a second and the key in a minute, the client is
    told to wait a second, and is refused again.
  edits:
    - file: limiter.go
      replace: |
        shared := l.bucket("account/"+key.Account, plan.Rate, now)
        wait := shared.wait(now)
      with: |
        buckets := []*bucket{l.bucket("account/"+key.Account, plan.Rate, now)}
        if key.Rate != nil {
        	buckets = append(buckets, l.bucket("key/"+key.ID, *key.Rate, now))
        }
        var wait time.Duration
        for _, b := range buckets {
        	if wait = b.wait(now); wait > 0 {
        		break
        	}
        }
    - file: limiter.go
      replace: |
        shared.take()
      with: |
        for _, b := range buckets {
        	b.take()
        }

- id: flush-under-lock
  for: load
  stage: 3
  title: Count in memory, and write in Flush
  asks:
    - Fix the failing test
    - Reduce the database calls
    - Implement Flush
    - Is Flush safe for goroutines?
  says: |
    One map has each day's total, and another what the database doesn't have yet. `Flush` holds the lock while it writes, and
    deletes entries from the map as it ranges over it. It stops at the first error.
  edits:
    - file: limiter.go
      replace: |
        // Limiter enforces rates and daily quotas.
      with: |
        type accountDay struct {
        	account, day string
        }

        // Limiter enforces rates and daily quotas.
    - file: limiter.go
      replace: |
        buckets map[string]*bucket
      with: |
        buckets map[string]*bucket
        used    map[accountDay]int
        unsaved map[accountDay]int
    - file: limiter.go
      replace: |
        buckets:   map[string]*bucket{},
      with: |
        buckets:   map[string]*bucket{},
        used:      map[accountDay]int{},
        unsaved:   map[accountDay]int{},
    - file: limiter.go
      replace: |
        used, err := l.usage.Used(key.Account, dayOf(now))
        if err != nil {
        	return Decision{}, err
      with: |
        today := accountDay{key.Account, dayOf(now)}
        used, known := l.used[today]
        if !known {
        	if used, err = l.usage.Used(today.account, today.day); err != nil {
        		return Decision{}, err
        	}
        	l.used[today] = used
    - file: limiter.go
      replace: |
        if err := l.usage.Add(key.Account, dayOf(now), 1); err != nil {
        	return Decision{}, err
        }
      with: |
        l.used[today]++
        l.unsaved[today]++
    - file: limiter.go
      replace: |
        func (l *Limiter) Flush() error {
      with: |
        func (l *Limiter) Flush() error {
        	l.mu.Lock()
        	defer l.mu.Unlock()
        	for entry, requests := range l.unsaved {
        		if err := l.usage.Add(entry.account, entry.day, requests); err != nil {
        			return err
        		}
        		delete(l.unsaved, entry)
        	}

- id: swap-batch
  for: load
  stage: 3
  title: Swap the batch, and write outside the lock
  asks:
    - Fix the failing test
    - Implement Flush
    - Batch the writes
  says: |
    `Allow` reads each day's usage once and counts in memory. `Flush` swaps the unsaved counts for an empty map, so requests
    don't wait for the database. Totals for past days stay in memory.
  breaks: a failed flush loses nothing and repeats nothing
  lines:
    - l.unsaved = map
    - range batch
    - l.usage.Add(
    - batch := l.unsaved
    - return err
  because: >
    After the swap, only `batch` has those counts. If one write fails, `Flush` returns and drops the rest of the batch, so
    those requests are never billed.
  edits:
    - file: limiter.go
      replace: |
        // Limiter enforces rates and daily quotas.
      with: |
        type accountDay struct {
        	account, day string
        }

        // Limiter enforces rates and daily quotas.
    - file: limiter.go
      replace: |
        buckets map[string]*bucket
      with: |
        buckets map[string]*bucket
        used    map[accountDay]int
        unsaved map[accountDay]int
    - file: limiter.go
      replace: |
        buckets:   map[string]*bucket{},
      with: |
        buckets:   map[string]*bucket{},
        used:      map[accountDay]int{},
        unsaved:   map[accountDay]int{},
    - file: limiter.go
      replace: |
        used, err := l.usage.Used(key.Account, dayOf(now))
        if err != nil {
        	return Decision{}, err
      with: |
        today := accountDay{key.Account, dayOf(now)}
        used, known := l.used[today]
        if !known {
        	if used, err = l.usage.Used(today.account, today.day); err != nil {
        		return Decision{}, err
        	}
        	l.used[today] = used
    - file: limiter.go
      replace: |
        if err := l.usage.Add(key.Account, dayOf(now), 1); err != nil {
        	return Decision{}, err
        }
      with: |
        l.used[today]++
        l.unsaved[today]++
    - file: limiter.go
      replace: |
        func (l *Limiter) Flush() error {
      with: |
        func (l *Limiter) Flush() error {
        	l.mu.Lock()
        	batch := l.unsaved
        	l.unsaved = map[accountDay]int{}
        	l.mu.Unlock()

        	for entry, requests := range batch {
        		if err := l.usage.Add(entry.account, entry.day, requests); err != nil {
        			return err
        		}
        	}

- id: snapshot-then-delete
  for: load
  stage: 3
  title: Write a snapshot, and clear what was saved
  asks:
    - Fix the failing test
    - Reduce the database calls
    - What if a write fails?
  says: |
    Usage is now counted in memory. `Flush` copies the unsaved counts and writes them without holding the lock. An entry is
    only removed after its write succeeds, so a failed one is retried.
  breaks: requests that arrive during a flush are billed
  lines:
    - delete(l.unsaved
    - snapshot[entry] = requests
  because: >
    Requests keep coming while the write is under way, and they increase the same entry. `delete` removes them along with the
    ones that were saved, so they're never billed.
  edits:
    - file: limiter.go
      replace: |
        // Limiter enforces rates and daily quotas.
      with: |
        type accountDay struct {
        	account, day string
        }

        // Limiter enforces rates and daily quotas.
    - file: limiter.go
      replace: |
        buckets map[string]*bucket
      with: |
        buckets map[string]*bucket
        used    map[accountDay]int
        unsaved map[accountDay]int
    - file: limiter.go
      replace: |
        buckets:   map[string]*bucket{},
      with: |
        buckets:   map[string]*bucket{},
        used:      map[accountDay]int{},
        unsaved:   map[accountDay]int{},
    - file: limiter.go
      replace: |
        used, err := l.usage.Used(key.Account, dayOf(now))
        if err != nil {
        	return Decision{}, err
      with: |
        today := accountDay{key.Account, dayOf(now)}
        used, known := l.used[today]
        if !known {
        	if used, err = l.usage.Used(today.account, today.day); err != nil {
        		return Decision{}, err
        	}
        	l.used[today] = used
    - file: limiter.go
      replace: |
        if err := l.usage.Add(key.Account, dayOf(now), 1); err != nil {
        	return Decision{}, err
        }
      with: |
        l.used[today]++
        l.unsaved[today]++
    - file: limiter.go
      replace: |
        func (l *Limiter) Flush() error {
      with: |
        func (l *Limiter) Flush() error {
        	l.mu.Lock()
        	snapshot := make(map[accountDay]int, len(l.unsaved))
        	for entry, requests := range l.unsaved {
        		snapshot[entry] = requests
        	}
        	l.mu.Unlock()

        	for entry, requests := range snapshot {
        		if err := l.usage.Add(entry.account, entry.day, requests); err != nil {
        			return err
        		}
        		l.mu.Lock()
        		delete(l.unsaved, entry)
        		l.mu.Unlock()
        	}
