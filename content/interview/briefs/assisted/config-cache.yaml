stages:
- approach: Callers share the cached map and slice, and failed fetches have no fallback. Deep-copy every result, serve stale entries without renewing
    their age, and evict deleted configs. Copying only the map leaves the hosts shared.
  facts:
  - question: How long is a config fresh?
    answer: A config is fresh for 30 seconds after it was fetched.
    phrasings:
    - When does it expire?
    - When do we fetch again?
  - question: How old may a config be in an outage?
    answer: During an outage, a config must be less than 10 minutes old. Otherwise, `Get` returns the source's error.
    phrasings:
    - Is there an age limit?
    - When does an outage become an error?
  - question: Is ErrNotFound an outage?
    answer: '`ErrNotFound` means the config was deleted. Return the error, and never return the old config again.'
    phrasings:
    - What if a config was deleted?
    - Can a deleted config return?
  hints:
  - Get a config, change a value and a host, and get it again.
  - What does a struct copy still share? What happens when a fetch fails?
  - Copy the map and the slice. Fall back to a recent entry in an outage, but evict deleted configs.
- approach: Copy the child, then load each ancestor through the cache, filling in absent keys and tracking visited names. Common mistakes are
    treating empty values as absent and merging into the cached child's map.
  facts:
  - question: Does an empty value override the parent?
    answer: The nearest config that has the key wins, even if its value is empty.
    phrasings:
    - Is empty the same as missing?
    - Which value wins?
  - question: Are hosts combined?
    answer: Hosts come from the nearest config that has any.
    phrasings:
    - Which hosts win?
    - What if the child has no hosts?
  - question: What if an ancestor can't be loaded?
    answer: If an ancestor can't be loaded, return its error.
    phrasings:
    - Can I skip a missing parent?
    - Is a partial result okay?
  hints:
  - Try three configs in a chain that all set the same key.
  - If the parent changes, how will the child notice?
  - Cache each config separately, merge into a copy, and track visited names.
- approach: Hold a per-name lock while fetching and invalidating, and record failures with their time. Shared in-flight fetches also work if invalidation
    detaches them. Common mistakes are storing an invalidated fetch and extending the pause on every request.
  facts:
  - question: When does the pause start?
    answer: The pause lasts 5 seconds from when the fetch fails. Requests don't extend it, and `Invalidate` ends it.
    phrasings:
    - Do requests extend it?
    - How long is a failure reused?
  - question: Does a failure pause other configs?
    answer: A failure pauses only the name that failed.
    phrasings:
    - Is the pause global?
    - Which names are paused?
  - question: Which errors start a pause?
    answer: Every failed fetch starts a pause, whatever the reason.
    phrasings:
    - Does ErrNotFound count?
    - Is it only for outages?
  hints:
  - Trace two goroutines that find the same expired entry.
  - What should the second wait for? What if an invalidation arrives meanwhile?
  - Use a lock per name for loading and invalidating, and record when a fetch fails.
  followUps:
  - question: What's the cost of holding a lock during a fetch?
    answer: Invalidation may wait for the network. A generation number would let it return at once and discard the older fetch.
  - question: What if a thousand servers refresh together?
    answer: I'd add jitter to spread their fetches out, if the freshness rule can be relaxed.
