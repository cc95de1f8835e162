@import onsite.systemdesign.drawing.DiagramLayout
@import onsite.systemdesign.drawing.DiagramNotes
@param onsite.app.platform.drawing.WhiteboardView view
@param String id
@if(view.part(id).isPresent())
@template.platform.drawing.part(view = view, part = view.part(id).get())
@elseif(view.connection(id).isPresent())
@template.platform.drawing.call(view = view, connection = view.connection(id).get())
@elseif(view.clientArrow(id).isPresent())
@template.platform.drawing.client-arrow(view = view, arrow = view.clientArrow(id).get())
@elseif(DiagramNotes.isNote(id))
<form method="post" action="${view.address()}/edit">
  <input type="hidden" name="what" value="note">
  <input type="hidden" name="at" value="${id}">
  <label class="long">Note
    <textarea name="note" rows="2">${DiagramNotes.of(view.text()).get(id)}</textarea>
  </label>
  <button class="without-script">Change</button>
</form>
@elseif(id.equals(DiagramLayout.CLIENTS) && !view.parts().isEmpty())
@for(var entry : view.entries().entrySet())
<form method="post" action="${view.address()}/edit">
  <input type="hidden" name="what" value="enter">
  <input type="hidden" name="for" value="${entry.getKey()}">
  <label>${entry.getKey().isEmpty() ? "Clients call" : "For “" + entry.getKey() + "” requests"}
    <select name="to">
      @if(!entry.getKey().isEmpty() || entry.getValue().isEmpty())<option value="">the default</option>@endif
      @for(var part : view.parts())
      <option value="${part.name()}" selected="${part.name().equals(entry.getValue())}">${part.label()}</option>
      @endfor
    </select>
  </label>
  <button class="without-script">Change</button>
</form>
@endfor
@endif
