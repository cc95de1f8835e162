@param boolean sketch
<table class="dense"><tbody>
  <tr>
    <td><code>web: {kind: service, machines: 4}</code></td>
    @if(sketch)
    <td>A part, below <code>components:</code></td>
    @else
    <td>
      A part, below <code>components:</code>. Kinds are balancer, service, sockets, worker, queue, cache, memory, cdn,
      database, index, model, storage, pool, external, scheduler and other
    </td>
    @endif
  </tr>
  <tr><td><code>calls: [cache, {to: queue, wait: false}]</code></td><td>Makes the calls in order</td></tr>
  <tr><td><code>${sketch ? "" : "hits: 0.9, "}misses: [database]</code></td><td>What a cache asks when it doesn't have the value</td></tr>
  <tr><td><code>{to: a, for: KIND}</code>, <code>{to: a, share: 0.3}</code></td><td>A call for only some requests</td></tr>
  <tr><td><code>{to: a, timeout: 50ms, required: false}</code></td><td>Gives up, and goes on without the answer@if(sketch). A request can't go on without its data@endif</td></tr>
  <tr><td><code>{to: a, fallback: b}</code></td><td>Asks another part if the call fails</td></tr>
  <tr><td><code>{to: a, timeout: 2s, retries: 2, key: true}</code></td><td>Tries again, with the same idempotency key</td></tr>
  <tr>
    <td><code>{product: postgres, shards: 8, replicas: 2, hot: 30%}</code></td>
    <td>Shards with replicas, and the share of requests for one key</td>
  </tr>
  <tr>
    <td><code>{product: s3, headroom: 5x}</code></td>
    <td>A managed service, sized for five times its peak</td>
  </tr>
  <tr>
    <td><code>{kind: scheduler, every: 1m, jobs: 500}</code></td>
    <td>Starts its own work</td>
  </tr>
  <tr>
    <td><code>assume: {takes: 2ms, hits: 95%}</code></td>
    <td>Changes a part's assumptions</td>
  </tr>
  <tr>
    <td><code>simulated: false</code></td>
    <td>A part or a call that's only drawn</td>
  </tr>
  @if(sketch)
  <tr><td><code>requests: {KIND: {entry: cdn}}</code></td><td>Where one kind of request begins, if not at <code>entry</code></td></tr>
  @else
  <tr><td><code>service: exponential 10ms, queue: 100</code></td><td>A part's own speed, and how many requests can wait for it</td></tr>
  <tr><td><code>events: [{at: 5s, component: cache, set: {hits: 0}}]</code></td><td>Something breaks during the run</td></tr>
  @endif
</tbody></table>
