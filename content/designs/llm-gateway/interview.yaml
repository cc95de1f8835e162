title: Design an LLM gateway
problem: Customers send us prompts, and a language model on our GPUs answers them. Design the service in between. Customers pay by the token.
opening: Let's design the gateway in front of our language model. What do you need to know?
minutes: 45

# chats is per day, peak is times the average, and upload is the prompts in one batch.
scale:
  junior:
    values: {chats: 1500000, peak: 3, upload: 20000, budget: 95000}
  senior:
    values: {chats: 3000000, peak: 3, upload: 50000, budget: 180000}
  staff:
    values: {chats: 7000000, peak: 3, upload: 100000, budget: 400000}
varies: [chats]
# A worker's slot is taken for as long as an answer is, so the workers' slots limit the batch prompts in progress.
parts: [{kind: model, takes: 2000}, {kind: worker, takes: 2000}, {kind: cache, hits: 0.02}, {kind: memory, hits: 0.02}]

given: [customers and their limits, models]
requests:
  - id: chat
    rate: chatting
    needs:
      - says: A chat gets its answer from our model
        path: [service, model]
        missing: Chats don't wait long enough for our model.
        hint: For every chat, a service has to wait for a model server. A timeout on that arrow covers the whole answer, not only the first token, so allow well over 4 seconds.
      - says: A chat is checked against its customer's limits
        path: [service, cache or memory or database]
        timing: optional
        before: model
        missing: Nothing limits what a customer can use.
        hint: A service has to look up the customer's limits in a cache, a database or its own memory, before it calls the model. To change the order of calls, select an arrow.
      - says: A chat's tokens are recorded
        path: [service, database or storage or queue]
        timing: later
        missing: You can't bill anyone.
        hint: A service has to write each chat's token counts to a database, to storage or to a queue. It doesn't need workers for that.
  - id: batch
    rate: batching
    writes: true
    needs:
      - says: A batch prompt is saved
        path: [service, queue or database or storage]
        timing: stored
        missing: A restart would lose batch prompts.
        hint: A service has to save each batch prompt in a queue, a database or storage.
      - says: A batch prompt reaches our model
        path: [service, model]
        timing: later
        missing: Batch prompts are never answered.
        hint: Every batch prompt has to reach a model server, now or later.
      - says: Workers feed batch prompts to the model
        path: [worker, model]
        timing: later
        costs: big-batch
        missing: A batch hits the GPUs all at once.
        hint: Send batch prompts to the model through workers. Each worker machine keeps 4 prompts in progress.

facts:
  - id: scope
    asks:
      - What features do we need?
      - What can customers do?
      - Do we train or fine-tune models?
      - Do we keep conversation history?
      - Do we need retrieval or moderation?
      - How many models do we serve?
      - What's in scope?
    answer: There's one model. Customers chat with it, or submit batch prompts and fetch the answers later. They send the whole conversation each time. Skip training, retrieval and moderation.
    confirmed: One model, for chats and batch prompts
    shows: {drawn: [search index]}
  - id: chats
    essential: true
    asks:
      - How many requests do we get per day?
      - What scale should I plan for?
      - How many prompts per second?
      - How much traffic do we get?
      - How many chats do we serve?
      - What share of the traffic is batch?
    answer: "We get {chats} chat requests a day, plus one batch prompt for every five of those."
    confirmed: "{chats} chats a day, plus 20% as batch prompts"
  - id: model
    essential: true
    asks:
      - How long does the model take?
      - How many requests can one GPU server handle at once?
      - How many tokens are in a request?
      - How long are prompts and answers?
      - What's the throughput of a model server?
      - How long does an answer hold a slot?
      - How many tokens are in a typical prompt and response?
      - How much can one GPU handle?
    answer: On average, a prompt has 1,000 tokens, and its answer has 100 and takes 2 seconds. One answer in a hundred takes over 9. A GPU server has 8 slots, and each answer holds one.
    confirmed: 1,000 tokens in, 100 out; an answer holds one of a server's 8 slots for 2 seconds
  - id: peak
    asks:
      - What does peak traffic look like?
      - Is traffic even throughout the day?
      - Are there busy hours?
      - How much higher is the peak than the average?
      - What is the peak to average ratio?
    answer: During office hours, both kinds of traffic reach 3 times their average.
    confirmed: Peak is 3 times the average
    shows: {slip: average}
  - id: latency
    asks:
      - How fast does it have to be?
      - What's our latency target?
      - What p99 do we need?
      - Do we stream the answers?
      - What about the time to first token?
      - What are the non-functional requirements?
    answer: Answers stream, and the first token should normally come within a second. What we promise is that 99% of answers are complete in 20 seconds. Clients hang up after 40.
    confirmed: 99% of answers are complete in 20 seconds
    shows: {objective: latency}
  - id: stuck
    asks:
      - How reliable are the model servers?
      - What if a GPU hangs?
      - Can a call to the model get stuck?
      - What availability do we need?
      - What error rate is acceptable?
      - Is it safe to retry a call to the model?
      - Can we cancel a call?
      - Can we shed load when the GPUs are full?
    answer: On a bad day, 3% of calls get stuck before their first token, on any server, for 30 seconds on average. They ignore cancellation and keep their slots. Even then, at most 1 request in 1,000 may fail, and batches have to keep up. Retrying is safe.
    confirmed: 3% of calls can get stuck and hold a slot for 30 seconds; under 0.1% may fail
    shows: {dive: stuck-calls}
  - id: batches
    asks:
      - Are there very large customers?
      - How big can a batch be?
      - Can batch prompts wait?
      - Are there sudden bursts?
      - Is the load skewed?
      - Do some requests have priority?
      - Can one customer hog the GPUs?
      - How quickly do batch prompts have to finish?
    answer: "One customer submits {upload} batch prompts at once. We have to accept them, but they can take up to a day. Chats can't wait."
    confirmed: "Up to {upload} batch prompts at once; they can take a day"
    shows: {dive: big-batch}
  - id: privacy
    asks:
      - Can we fall back to another provider?
      - Can we use a third-party model API?
      - Do we host the model ourselves?
      - Can prompts leave our data center?
      - Are there privacy requirements?
    answer: Our contracts say that prompts stay on our own GPUs, so no outside provider may see them.
    confirmed: Prompts stay on our own GPUs
  - id: repeats
    asks:
      - Can we cache answers?
      - How often do prompts repeat?
      - What cache hit rate can I expect?
      - Do customers send the same prompt twice?
      - Would a semantic cache help?
    answer: Only about 2% of prompts are exact repeats, and a similar prompt may need a different answer.
    confirmed: Only 2% of prompts repeat
  - id: billing
    asks:
      - How do we bill customers?
      - Do customers have quotas?
      - Do we need rate limits?
      - Is there a spending cap?
      - What do we charge for an interrupted answer?
    answer: Customers pay for the prompt and for the tokens that we sent them, once. Each has a limit on tokens per minute, and a monthly spending cap.
    confirmed: Bill by the token; each customer has a rate limit and a spending cap
  - id: budget
    asks:
      - Is there a budget?
      - What can we spend?
      - How much can this cost per month?
      - Do we care about cost?
      - How many GPUs can we afford?
    answer: "${budget} a month, including the GPUs."
    confirmed: "${budget} a month"
    shows: {objective: cost}

estimates:
  - {id: chatting, label: Chats at peak, formula: chats / 86400 * peak, unit: /s, accept: [0.5, 2], expected: {junior: 52.1, senior: 104, staff: 243}}
  - {id: batching, label: Batch prompts at peak, formula: chatting / 5, unit: /s, accept: [0.5, 2], expected: {junior: 10.4, senior: 20.8, staff: 48.6}}
  - id: requests
    label: Requests at peak
    formula: chatting + batching
    unit: /s
    accept: [0.5, 2]
    expected: {junior: 62.5, senior: 125, staff: 292}
    load: true
    slips:
      - {id: average, formula: requests / peak, say: "That's the average. What about office hours?"}
  - {id: slots, label: Answers in progress at peak, formula: requests * 2, unit: answers, accept: [0.6, 1.7], expected: {junior: 125, senior: 250, staff: 583}}
  - {id: gpus, label: GPU servers that are busy at peak, formula: slots / 8, unit: machines, accept: [0.6, 2], expected: {junior: 15.6, senior: 31.3, staff: 72.9}}
counted: [requests, slots, gpus]

objectives:
  latency: {of: requests, percentile: 99, under: 20s}
  errors: {of: requests, under: 0.1%}
  freshness: {of: batch prompts, percentile: 99, under: 24h}
  cost: {under: budget, per: month}

flawed: [stuck-calls, big-batch]

deepDives:
  - id: stuck-calls
    when: some calls to the model got stuck
    ask: After a driver update on every GPU server, 3% of calls get stuck before their first token. Each holds its slot for 30 seconds on average, even if you hang up. What happens?
    predict: [{measure: errors, ask: "How many requests fail?", unit: "%", within: 5 points}, {measure: latency, ask: "What's the p99 now?", unit: s, within: 2x}]
    event: {component: model, set: {slower: 15}, share: 0.03}
    missed: "{result} When do you give up on a call and retry it, and how many slots do the stuck ones take? Here, a timeout covers the whole answer."
    strong: Give up on a silent call and retry it on another server, without cutting off answers that are only long. Stuck calls add 42% to the slots in use, so keep that much spare capacity.
  - id: big-batch
    when: a customer submitted a huge batch
    ask: One customer submits {upload} batch prompts at once. What happens to everyone's chats?
    predict: [{measure: errors, ask: "How many requests fail?", unit: "%", within: 10 points}, {measure: latency, ask: "What's the p99 now?", unit: s, within: 2x}]
    event: {component: workers, add: upload, of: batch, bulk: true}
    missed: "{result} Each worker machine keeps 4 prompts in progress. How many slots does that leave for chats?"
    strong: Queue the batch, and cap its prompts in progress below the slots that chats leave free. Separate GPUs work too, but neither side can use the other's idle ones.
  - id: growth
    ask: Traffic grows tenfold. What breaks first?
    predict: [{measure: bottleneck, ask: "Which part?", unit: component}, {measure: capacity, ask: "At how many requests a second?", unit: /s, within: 1.5x}]
    event: {load: 10x}
    strong: Divide each part's slots by how long a call holds one, and by its share of the requests. The lowest result is the bottleneck. It should be the GPUs or the workers that ration them, because everything else is cheap.
  - id: slow-model
    ask: The whole model gets five times slower, and there are no more GPUs. Who still gets an answer?
    predict: [{measure: words}]
    strong: Pause batches, share the slots fairly among customers, and reject the excess at once with Retry-After. Keep queues short, or the GPUs will work for clients who have already left.
  - id: spending-cap
    ask: A customer has $1 left, and opens 200 streams at once. You only know each one's cost when it ends. How do you enforce their cap?
    predict: [{measure: words}]
    strong: Before each call, atomically reserve the cost of the prompt plus the longest allowed answer. Settle the real cost afterward, and let reservations expire in case a gateway dies.
  - id: broken-stream
    levels: [senior, staff]
    ask: A client disconnects halfway through an answer, and sends the request again. What do the GPUs do, and what do you charge?
    predict: [{measure: words}]
    strong: Cancel the first generation to free its slot, and record the tokens sent under its request ID. A new answer may differ, so start it from the beginning. Or buffer the first one, and let the client resume it.

answers:
  api:
    - POST /chat with messages and max_tokens; streams tokens, then the usage. Returns 429 with Retry-After over a limit
    - POST /batches returns 202 and an ID; GET /batches/ID returns the progress and the answers
  data:
    - usage (request_id, customer, input_tokens, output_tokens, at), unique by request_id
    - customers (id, key_hash, tokens_per_minute, spending_cap), with counters and expiring reservations in a cache
    - batch_items (batch, number, prompt, status, answer)
  tradeOffs:
    - Spare GPUs are expensive, but new ones take minutes to start.
    - A big batch takes longer, because it never gets all the slots.
    - Reserving the longest possible answer can reject a request that would have fit.
