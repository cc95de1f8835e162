@param onsite.app.platform.drawing.WhiteboardView view
@param onsite.app.platform.drawing.WhiteboardView.Connection connection
!{var from = connection.from(); var call = connection.call(); var order = connection.order();}
<h2>${from.label()} calls ${view.label(call.to())}${call.misses() ? " on a miss" : ""}</h2>
<form method="post" action="${view.address()}/edit" autocomplete="off">
  <input type="hidden" name="at" value="${from.name()}">
  <input type="hidden" name="to" value="${call.to()}">
  <input type="hidden" name="what" value="call">
  <label>Label
    <input type="text" name="label" value="${call.setting("label")}" placeholder="none" size="14">
  </label>
  @if(!view.choices(call).isEmpty())
  <fieldset>
    <legend>For all requests, or only</legend>
    @for(var type : view.choices(call).entrySet())
    <label><input type="checkbox" name="for" value="${type.getKey()}" checked="${type.getValue()}">${type.getKey()}</label>
    @endfor
  </fieldset>
  @endif
  <label>Share
    <input type="text" name="share" value="${call.setting("share")}" placeholder="100%" size="6">
  </label>
  <label>Answer
    <select name="waits">
      @if(view.isSketch() && call.setting("wait").isEmpty() && call.isRequired())
      <option value="open">not decided</option>
      @endif
      <option value="yes">required</option>
      <option value="optional" selected="${!call.isRequired()}">optional: fail open</option>
      <option value="no" selected="${!call.waits()}">don't wait</option>
    </select>
  </label>
  <label>Timeout
    <input type="text" name="timeout" value="${call.setting("timeout")}" placeholder="none" size="6">
  </label>
  <label>Retries
    <select name="retries">
      <option value="">none</option>
      @for(String count : connection.retries())
      <option value="${count}" selected="${count.equals(call.setting("retries"))}">${count}</option>
      @endfor
    </select>
  </label>
  <label>Backoff
    <input type="text" name="backoff" value="${call.setting("backoff")}" placeholder="none" size="6">
  </label>
  <label>Idempotency key
    <select name="key">
      <option value="">no</option>
      <option value="true" selected="${call.isKeyed()}">yes</option>
    </select>
  </label>
  <label>Fallback
    <select name="fallback">
      <option value="">none</option>
      @for(var other : view.parts())
      @if(!other.equals(from) && !other.name().equals(call.to()))
      <option value="${other.name()}" selected="${other.name().equals(call.setting("fallback"))}">${other.label()}</option>
      @endif
      @endfor
    </select>
  </label>
  @if(view.isSimulated())
  <label>Simulated
    <select name="simulated">
      <option value="">yes</option>
      <option value="false" selected="${!call.isSimulated()}">no</option>
    </select>
  </label>
  @endif
  <button class="without-script">Change</button>
</form>
<form method="post" action="${view.address()}/edit" autocomplete="off">
  <input type="hidden" name="at" value="${from.name()}">
  <input type="hidden" name="to" value="${call.to()}">
  @if(order.indexOf(call.to()) > 0)
  <button data-key="earlier" name="what" value="earlier">Call before ${view.label(order.get(order.indexOf(call.to()) - 1))}</button>
  @endif
  <button name="what" value="connect">Remove arrow</button>
</form>
@if(order.size() > 1)
<p class="hint-line">${from.label()} calls ${String.join(", then ", order.stream().map(view::label).toList())}.</p>
@endif
