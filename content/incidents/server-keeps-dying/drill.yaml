name: A server keeps dying
difficulty: medium
minutes: 25
topics: [incidents, debugging]
question: Our catalog server dies, comes back, and dies again. What do you do?

clock: 19:30
handover: |
  Our first TV ad airs tonight, so expect people who have never been here. Catalog has only one small server, and I never
  got around to asking for a larger one. Ines

alert: {of: browse, bad: 40%, for: 5s}
period: 40s

world:
  - {at: 8s, what: The ad airs, browse: 9/s, newcomers: 100%}

changes:
  - release: orders 42
    ago: 4 hours
    by: Mara
    what: Suggest another card when one is declined
    file: Orders.java
    edits:
      - replace: |
          : new Server.Response(402, "Your bank declined the card.");
        with: |
          : new Server.Response(402, "Your bank declined the card. Try another one.");
  - release: catalog 17
    ago: 6 days
    by: Tomas
    what: Keep "recently viewed" when people come back from a break
    file: RecentlyViewed.java
    edits:
      - replace: |
          if (strips.size() > VISITORS_MAX) {
        with: |
          // Only drop the oldest strip if it has nothing to show.
          if (strips.size() > VISITORS_MAX && strips.firstEntry().getValue().categories.isEmpty()) {

signals:
  - id: histogram
    decides: true
    when: {heap: RecentlyViewed$Strip, of: catalog, atLeast: 40}
    asks: What's in the heap?
    says: Byte arrays take nearly all of the heap. Between two histograms, the class RecentlyViewed.Strip grows by about eight
      objects a second, and each one holds 200 KB.
  - id: memory
    decides: true
    when: {gauge: jvm.memory.used, of: catalog, atLeast: 36}
    asks: How much memory does it use?
    says: The heap climbs in a straight line to its limit of 48 MB, and never comes down until the process dies.
  - id: release
    decides: true
    when: {change: catalog 17}
    asks: What changed?
    says: Orders got a new message for declined cards today. Six days ago, catalog changed when it forgets what a visitor
      has viewed.
  - id: crash
    when: {log: OutOfMemoryError, of: catalog}
    asks: What do the logs say?
    says: Its last line is "OutOfMemoryError, Java heap space". It starts again ten seconds later, and lasts about half a minute.
  - id: traffic
    misleads: The server is too small for the ad.
    asks: Is there more traffic?
    says: There are three times as many page views since the ad, and nearly all visitors are new.
    but: The traffic is steady now. A server that's merely too small would level off, and this one keeps growing.

actions:
  - do: roll back catalog
    effect: fixes
    says: Release 16 keeps 20 visitors, so the heap stays flat.
  - do: switch off recently-viewed
    effect: helps
    says: The heap stops growing. The strip is missing from every page until the code is fixed.
  - do: set memory of catalog to 72
    effect: returns
    says: The server lasts longer, and then it fills the larger heap, too.
  - do: restart catalog
    effect: returns
    says: It starts with an empty heap, just as it does after every crash.

cause:
  where: catalog
  what: memory-leak
  since: catalog 17
  says: Release 17 drops the oldest visitor's strip only if it's empty, and no strip ever is. So the map keeps 200 KB for every
    visitor. That was harmless with a few regulars, but the ad brings new visitors every second.

followUps:
  - asks: How can a language with garbage collection leak memory?
    touches:
      - The collector frees only what nothing refers to.
      - Typical culprits are caches without a limit, listeners, and thread-locals.
  - asks: How do you tell a leak from a heap that's too small?
    touches:
      - Look at what's left after each collection, under steady load.
      - Compare two histograms, and find out what holds the class that grows.
  - asks: Where would you keep "recently viewed"?
    touches:
      - In the browser, or in a shared store with an expiry.
      - Keep ids, not rendered pictures.

postmortem:
  prevent: Every cache gets a maximum size, and a test that fills it.
  notice: Alert when the heap after garbage collection keeps growing.
  limit: Run two catalog servers, so that one crash isn't an outage.
