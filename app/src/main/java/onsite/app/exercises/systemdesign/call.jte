@import onsite.app.exercises.systemdesign.DiagramEditorView
@import onsite.app.platform.web.Icons
@import onsite.systemdesign.MetricFormat
@param DiagramEditorView board
@param String address
!{String from = board.selectedCall().get().from(); var call = board.selectedCall().get().arrow(); String retries = call.setting("retries"); var order = board.callees(from);}
<section class="editing" id="editing" tabindex="-1" aria-labelledby="call-title">
  <form method="post" action="${address}/edit" class="inline" data-parts="canvas needs text-form" data-focus="editing" data-at-once>
    <input type="hidden" name="at" value="${from}"><input type="hidden" name="what" value="call"><input type="hidden" name="to" value="${call.to()}">
    <h2 id="call-title">${MetricFormat.label(from)} calls ${MetricFormat.label(call.to())}${call.misses() ? " on a miss" : ""}</h2>
    <label>For <select name="for">@for(String kinds : board.choices(call))<option value="${kinds}" selected="${kinds.equals(call.setting("for"))}">${kinds.isEmpty() ? "every request" : kinds}</option>@endfor</select></label>
    <label>Share <input type="text" name="share" value="${call.setting("share")}" placeholder="100%" autocomplete="off" size="5"></label>
    <label>Answer <select name="waits"><option value="yes">required</option><option value="optional" selected="${!call.isRequired()}">optional: fail open</option><option value="no" selected="${!call.waits()}">don't wait</option></select></label>
    <label>Timeout <input type="text" name="timeout" value="${call.setting("timeout")}" placeholder="none" autocomplete="off" size="6"></label>
    <label>Retries <select name="retries"><option value="">none</option><option selected="${retries.equals("1")}">1</option><option selected="${!retries.matches("[01]?")}">2</option></select></label>
    <label>Backoff <input type="text" name="backoff" value="${call.setting("backoff")}" placeholder="none" autocomplete="off" size="6"></label>
    <label>Idempotency key <select name="key"><option value="">no</option><option value="true" selected="${call.isKeyed()}">yes</option></select></label>
    <label>Fallback <select name="fallback">
      <option value="">none</option>
      @for(String other : board.names())@if(!other.equals(from) && !other.equals(call.to()))
      <option value="${other}" selected="${other.equals(call.setting("fallback"))}">${MetricFormat.label(other)}</option>
      @endif@endfor
    </select></label>
    <button>Change</button>
    @if(order.indexOf(call.to()) > 0)<button form="earlier" class="plain">Call before ${MetricFormat.label(order.get(order.indexOf(call.to()) - 1))}</button>@endif
    <button form="disconnect" class="plain">${Icons.of("x")}Remove arrow</button>
    @if(order.size() > 1)<p class="hint-line">${MetricFormat.label(from)} calls ${String.join(", then ", order.stream().map(MetricFormat::label).toList())}.</p>@endif
  </form>
  <form method="post" action="${address}/edit" id="earlier" data-parts="canvas needs text-form" data-focus="editing">
    <input type="hidden" name="at" value="${from}">
    <input type="hidden" name="what" value="earlier">
    <input type="hidden" name="to" value="${call.to()}">
  </form>
  <form method="post" action="${address}/edit" id="disconnect" data-parts="canvas needs text-form" data-focus="editing">
    <input type="hidden" name="at" value="${from}">
    <input type="hidden" name="what" value="connect">
    <input type="hidden" name="to" value="${call.to()}">
  </form>
</section>
