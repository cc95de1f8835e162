@import onsite.simulation.design.ComponentKind
@import onsite.systemdesign.drawing.PartType
@param onsite.app.platform.drawing.WhiteboardView view
@param onsite.systemdesign.drawing.DiagramShapeExtractor.Shape part
!{var type = part.type();}
<form method="post" action="${view.address()}/edit" autocomplete="off">
  <input type="hidden" name="at" value="${part.name()}">
  <label class="without-script">Name
    <input type="text" name="name" value="${part.name()}">
  </label>
  <label data-key="kind">Kind
    <select name="kind">
      @for(var kind : view.kinds(part))
      <option value="${kind.id()}" selected="${kind == type.kind()}">${PartType.label(kind)}</option>
      @endfor
    </select>
  </label>
  @if(!view.products(part).isEmpty())
  <label data-key="product">Product
    <select name="product">
      <option value="">any</option>
      @for(var product : view.products(part))
      <option value="${product.id()}" selected="${type.product().filter(product::equals).isPresent()}">${product.label()}</option>
      @endfor
    </select>
  </label>
  @endif
  @if(type.hasCapacity())
  <label data-key="managed">Managed
    <select name="managed">
      <option value="false">no</option>
      <option value="true" selected="${part.isManaged()}">yes</option>
    </select>
  </label>
  @endif
  @for(var field : view.fields(part))
  <label data-key="${field.key()}" class="${field.isMultiline() ? "long" : null}">${field.label()}
    @if(field.isMultiline())
    <textarea name="${field.key()}" rows="1" spellcheck="false">${part.setting(field.key())}</textarea>
    @else
    <input type="text" name="${field.key()}" value="${part.setting(field.key())}" size="${field.size()}"
           placeholder="${field.placeholder()}" inputmode="${field.isCount() ? "numeric" : null}">
    @endif
  </label>
  @endfor
  @if(type.kind() != ComponentKind.OTHER && view.isSimulated())
  <label data-key="simulated">Simulated
    <select name="simulated">
      <option value="">yes</option>
      <option value="false" selected="${!part.isSimulated()}">no</option>
    </select>
  </label>
  @endif
  <button class="without-script">Change</button>
  <button class="without-script" name="what" value="remove">Remove ${part.label()}</button>
  <p class="hint-line">${view.assumptions().apply(part.name())}</p>
</form>
@if(view.parts().size() > 1 && part.name().equals(view.canvas().selected()))
<form method="post" action="${view.address()}/edit" class="without-script">
  <input type="hidden" name="at" value="${part.name()}">
  <input type="hidden" name="what" value="connect">
  <span class="hint-line">Calls</span>
  @for(var other : view.parts())
  @if(!other.equals(part))
  <button class="small" name="to" value="${other.name()}"
          aria-pressed="${String.valueOf(part.calls(other.name()))}">${other.label()}</button>
  @endif
  @endfor
</form>
@endif
