@param onsite.app.platform.drawing.WhiteboardView view
@param onsite.systemdesign.drawing.ClientArrow arrow
!{var types = arrow.requestTypes(view.text()); String part = view.label(arrow.part());}
@if(!arrow.startsAtClients())
<h2>${part} sends to clients</h2>
@elseif(types.contains(""))
<h2>Clients call ${part}</h2>
@else
<h2>Which requests go to ${part}?</h2>
@for(var entry : view.entries().entrySet())
!{String type = entry.getKey();}
<form method="post" action="${view.address()}/edit" data-key="for ${type}">
  <input type="hidden" name="what" value="enter">
  <input type="hidden" name="for" value="${type}">
  @if(!type.isEmpty())
  <input type="hidden" name="to" value="${types.contains(type) ? "" : arrow.to()}">
  <button aria-pressed="${String.valueOf(types.contains(type))}">“${type}” requests</button>
  @elseif(!entry.getValue().isEmpty())
  <button name="to" value="${arrow.to()}">All that now go to ${view.label(entry.getValue())}</button>
  @endif
</form>
@endfor
@endif
<form method="post" action="${view.address()}/edit" autocomplete="off">
  <input type="hidden" name="what" value="label">
  <input type="hidden" name="at" value="${arrow.from()}">
  <input type="hidden" name="to" value="${arrow.to()}">
  <label>Label
    <input type="text" name="label" value="${arrow.label()}" placeholder="none" size="14">
  </label>
  <button class="without-script">Change</button>
</form>
@if(view.isSimulated() && arrow.isDelivery(view.text()))
<p class="hint-line">Each call to ${part} counts as one delivery. The trip to the client's device adds no time.</p>
@elseif(view.isSimulated() && !arrow.startsAtClients())
<p class="hint-line">This arrow is part of your design, but it isn't simulated.</p>
@elseif(view.isSimulated() && types.isEmpty())
<p class="hint-line">If it's for something else, such as images, leave it: it stays in your design, but isn't simulated.</p>
@endif
