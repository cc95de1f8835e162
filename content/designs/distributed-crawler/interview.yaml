title: Design a web crawler
aliases: [Googlebot, Common Crawl]
problem: Starting from a list of URLs, we download pages, save their text, and follow their links. In your drawing, a request is one URL that's due to be fetched.
opening: Let's design a crawler for the public web. What do you need to know?
minutes: 45

# pages is for one crawl of five days.
scale:
  junior:
    values: {pages: 500000000, budget: 8000}
  senior:
    values: {pages: 10000000000, budget: 52000}
  staff:
    values: {pages: 30000000000, budget: 150000}
varies: [pages]
parts: [{kind: external, takes: 250}, {kind: storage, takes: 10}, {kind: cache, takes: 0.05}]

given: [seed URLs]
requests:
  - id: page
    rate: requests
    writes: true
    needs:
      - says: URLs wait in a frontier
        path: [queue or database]
        timing: later
        missing: Nothing holds the URLs that are still to be fetched.
        hint: URLs have to wait in a queue or a database. Let requests enter there, and draw arrows the way a URL travels.
      - says: A page is downloaded
        path: [service, external]
        timing: later
        share: 0.9
        missing: Your design never downloads a page.
        hint: A worker or a service has to call the websites. Draw them as one external service.
      - says: A page's content is saved
        path: [service, storage or database]
        timing: later
        share: 0.001
        missing: Your design doesn't save what it downloads.
        hint: A worker or a service has to write pages to object storage or a database.
      - says: The crawler remembers where it has been
        path: [service, database or cache or memory or index]
        timing: later
        share: 0.5
        missing: Your crawler would go in circles.
        hint: A worker or a service has to check URLs against a database or a cache. One call can check all the links of a page.

facts:
  - id: scope
    asks:
      - What features do we need?
      - What's in scope?
      - What are the functional requirements?
      - What is the crawl for?
      - Do we render JavaScript?
      - Do we download images?
      - Do we need to recrawl pages?
      - Is it HTML only, or PDFs and media, too?
      - Is this a one-off or continuous?
      - What do we do with the pages afterward?
      - What about pages behind a login?
    answer: Save the text of public HTML pages, for another team to process. Design one crawl, which we may repeat later. Skip images, JavaScript, logins and search.
    confirmed: One crawl of public HTML; save the text
    shows: {drawn: [WebSocket gateway, CDN, model server]}
  - id: pages
    essential: true
    asks:
      - What scale should I plan for?
      - How much traffic do we get?
      - What's the expected QPS?
      - How many pages do we crawl?
      - How long can the crawl take?
      - How many pages per second?
      - How much of the web are we crawling?
      - What's the deadline for the crawl?
    answer: We want {pages} pages in 5 days.
    confirmed: "{pages} pages in 5 days"
  - id: peak
    asks:
      - What does peak traffic look like?
      - Is traffic even throughout the day?
      - Are there busy hours?
      - What is the peak to average ratio?
      - What error rate is acceptable?
      - Can we skip pages?
    answer: We set the pace ourselves, so the peak is the average, day and night. We may miss at most 1 in 1,000 pages that are reachable.
    confirmed: An even pace; miss under 0.1% of pages
    shows: {objective: errors}
  - id: size
    asks:
      - How big is a page?
      - How much data do we store?
      - Do we keep the raw HTML?
      - How many links does a page have?
      - How long do we keep the data?
      - What's the average page size?
    answer: A page is 100 KB of HTML, with 10 KB of text and 50 links. Keep the HTML until the next crawl, so that we can parse it again.
    confirmed: 100 KB of HTML and 50 links per page; keep the HTML
    shows: {estimate: storage}
  - id: latency
    asks:
      - How fast does it have to be?
      - What's our latency target?
      - What p99 do we need?
      - What are the non-functional requirements?
      - How soon must a page be processed?
      - How long does a fetch take?
    answer: A site responds in 250 ms on average. Once a URL is due, 99% of pages should be saved and parsed within 20 seconds.
    confirmed: 99% of due URLs are done in 20 seconds
    shows: {objective: freshness}
  - id: sites
    asks:
      - What if a site is slow?
      - What if a fetch fails?
      - Should we retry?
      - What timeout should we use?
      - How reliable are websites?
    answer: Some servers accept a connection and then hang for minutes. Give each attempt at least 5 seconds. A later attempt usually works.
    confirmed: Sites can hang; give them 5 seconds, and try again
    shows: {dive: slow-sites}
  - id: failures
    asks:
      - What availability do we need?
      - What uptime are we aiming for?
      - What if a crawler crashes?
      - What if the cache goes down?
      - Do we need fault tolerance?
      - Can we lose progress?
      - Should it resume after a failure?
    answer: The crawl has to keep its pace if we lose a machine or every cache. A crash may repeat a fetch, but must never lose a URL.
    confirmed: Keep the pace without caches; never lose a URL
    shows: {dive: dead-cache}
  - id: politeness
    asks:
      - Do we have to respect robots.txt?
      - How often can we hit one site?
      - Do we need to be polite?
      - Is there a rate limit per domain?
      - Should we honor crawl-delay?
    answer: Always obey robots.txt, and never send a host more than one request a second, from all our machines together.
    confirmed: Obey robots.txt; 1 request a second per host
  - id: duplicates
    asks:
      - Are there duplicate pages?
      - Do we need to deduplicate content?
      - Are there crawler traps?
      - Can different URLs have the same content?
      - Do we have to handle infinite loops?
    answer: About 3 in 10 pages are copies of another, and we only want their text once. Some sites generate links without end.
    confirmed: 30% of pages are copies; some sites never end
  - id: budget
    asks:
      - Is there a budget?
      - What can we spend?
      - How much can this cost per month?
      - Do we care about cost?
      - Are there cost constraints?
    answer: "${budget} a month for servers. Disk space and bandwidth are paid for separately."
    confirmed: "${budget} a month"
    shows: {objective: cost}

estimates:
  - id: requests
    label: Pages a second
    formula: pages / 5 / 86400
    unit: /s
    accept: [0.5, 2]
    expected: {junior: 1157, senior: 23148, staff: 69444}
    load: true
    slips:
      - {formula: requests * 5, say: "That would finish in one day. We have five."}
  - {id: bandwidth, label: Bandwidth in, formula: requests * 100 KB, unit: MB/s, accept: [0.3, 3], expected: {junior: 116, senior: 2315, staff: 6944}}
  - {id: storage, label: Storage for the HTML, formula: pages * 100 KB, unit: TB, accept: [0.3, 3], expected: {junior: 50, senior: 1000, staff: 3000}}
counted: [requests, bandwidth, storage]

objectives:
  errors: {of: pages, under: 0.1%}
  freshness: {of: pages, percentile: 99, under: 20s}
  cost: {under: budget, per: month}

flawed: [slow-sites, dead-cache]

deepDives:
  - id: slow-sites
    when: websites hung
    ask: For ten seconds, one in five calls to outside servers hangs, for a minute on average. We keep measuring for another 20 seconds. Draw a later attempt as a retry on the arrow. What happens to those pages?
    predict: [{measure: freshness, ask: "How long do the slowest 1% of pages take?", unit: s, within: 2x}]
    event: {component: websites, set: {slower: 240}, share: 0.2, lasts: 10s, done: 20s}
    missed: "{result} When does a fetch end, and what happens to its URL then?"
    strong: Put a deadline on the whole fetch, and schedule another attempt with backoff. After several failures, record the URL as failed, and pause its host.
  - id: dead-cache
    when: the caches died
    ask: Your caches die, with whatever they knew about hosts and visited URLs. What happens to the crawl?
    predict: [{measure: errors, ask: "How many requests fail?", unit: "%", within: 10 points}]
    event: {component: robots, set: {hits: 0, errors: 1}}
    missed: "{result} Where else are the visited URLs and each host's rules, and can that store take every lookup?"
    strong: Keep URLs and robots.txt rules in a durable store, and treat the cache as a copy. Batch the lookups, and size the store to take all of them.
  - id: growth
    ask: We want ten times as many pages in the same time. What breaks first?
    predict: [{measure: bottleneck, ask: "Which part?", unit: component}, {measure: capacity, ask: "At how many requests a second?", unit: /s, within: 1.5x}]
    event: {load: 10x}
    strong: Divide each part's capacity by the calls that it gets per page, and take the lowest. Then check bandwidth, DNS, and whether there are enough hosts to stay polite.
  - id: politeness
    ask: A page has 5,000 links to one small site, and you have hundreds of idle fetchers. What does that site see?
    predict: [{measure: words}]
    strong: A request for robots.txt, and then at most one request a second. Each host has one queue and one owner, which tracks when it's next due. Fetchers work on other hosts in between.
  - id: duplicates
    ask: A million pages link to the same article, and it's also on ten mirror sites. How often do you fetch it, and how often do you keep its text?
    predict: [{measure: words}]
    strong: Once per distinct URL, and the text only once. Normalize each URL, and add it to the frontier only if it's new. After the download, compare a hash of the content.
  - id: traps
    levels: [senior, staff]
    ask: A calendar links to the next month forever, and every page is a little different. When does your crawler stop?
    predict: [{measure: words}]
    strong: Neither duplicate check catches it. Limit the depth and the pages per domain, and lower the priority of URL patterns that bring little new text.

answers:
  api:
    - POST /crawls with seed URLs and limits; returns 202 and an ID
    - GET /crawls/ID returns progress, and where the text files are
  data:
    - urls (host, url, state, depth, attempts, due_at, content_hash, location), sharded by host
    - hosts (host, robots, next_fetch_at, pages), with HTML and text in object storage
  tradeOffs:
    - One request a second per host means that we can't finish the largest sites.
    - Keeping the HTML costs storage, but a parser bug needs no second crawl.
    - A crash repeats a few fetches, so that it never loses a URL.
