@import onsite.app.systemdesign.DiagramEditorView
@import onsite.app.web.Icons
@import onsite.design.MetricFormat
@param DiagramEditorView board
@param String address
<details class="more" id="calls" open="${board.selected().isPresent() && board.isCaller()}" hidden="${board.selected().isEmpty()}"><summary>Connect or remove</summary>
  @if(board.selected().isPresent())
  !{var shape = board.selected().get();}
  @for(var call : shape.arrows())
  <form method="post" action="${address}/edit" class="inline" data-parts="canvas calls needs text-form" data-focus="editing" aria-label="Call to ${MetricFormat.label(call.to())}">
    <input type="hidden" name="at" value="${shape.name()}"><input type="hidden" name="what" value="call"><input type="hidden" name="to" value="${call.to()}">
    <h3>${call.misses() ? "On a miss, asks" : "Calls"} ${MetricFormat.label(call.to())}</h3>
    <label>For <select name="for">@for(String kinds : board.choices(call))<option value="${kinds}" selected="${kinds.equals(call.setting("for"))}">${kinds.isEmpty() ? "every request" : kinds}</option>@endfor</select></label>
    <label>Answer <select name="waits"><option value="yes">required</option><option value="optional" selected="${!call.isRequired()}">optional</option><option value="no" selected="${!call.waits()}">don't wait</option></select></label>
    <label>Share <input type="text" name="share" value="${call.setting("share")}" placeholder="100%" autocomplete="off"></label>
    <label>Timeout <input type="text" name="timeout" value="${call.setting("timeout")}" placeholder="none" autocomplete="off"></label>
    <label>Fallback <select name="fallback"><option value="">none</option>@for(String other : board.others())<option value="${other}" selected="${other.equals(call.setting("fallback"))}">${MetricFormat.label(other)}</option>@endfor</select></label>
    <button>Change call</button>
  </form>
  @endfor
  <div class="inline">
    @if(!board.others().isEmpty())<span class="hint-line">Choose what it calls</span>@endif
    @for(String other : board.others())
    <form method="post" action="${address}/edit" data-parts="canvas calls needs text-form" data-focus="editing"><input type="hidden" name="at" value="${shape.name()}"><input type="hidden" name="what" value="connect"><input type="hidden" name="to" value="${other}"><button aria-pressed="${String.valueOf(board.calls(other))}">${Icons.of(board.calls(other) ? "check" : "arrow-right")}${MetricFormat.label(other)}</button></form>
    @endfor
    <form method="post" action="${address}/edit" data-parts="canvas calls needs text-form"><input type="hidden" name="at" value="${shape.name()}"><input type="hidden" name="what" value="remove"><button class="plain">${Icons.of("x")}Remove ${MetricFormat.label(shape.name())}</button></form>
  </div>
  @endif
</details>
