@import onsite.app.platform.drawing.DesignCanvas
@param DesignCanvas canvas
@param String address = ""
@param String arrow = "arrow"
<div class="drawn" id="${address.isEmpty() ? null : "board"}" tabindex="${address.isEmpty() ? "0" : null}" role="${address.isEmpty() ? "img" : "group"}" aria-label="${canvas.words()}">
<svg class="canvas" viewBox="0 0 ${canvas.width()} ${canvas.height()}" width="${canvas.width()}" height="${canvas.height()}">
  <defs><marker id="${arrow}" viewBox="0 0 8 8" refX="7" refY="4" markerWidth="8" markerHeight="8" orient="auto"><path d="M1,1 L7,4 L1,7"/></marker></defs>
  @for(var line : canvas.lines())
  !{gg.jte.Content stroke = @`<path class="${line.waits() ? "" : "later"}" d="${line.path()}" marker-end="url(#${arrow})"/>`;}
  @if(address.isEmpty() || line.name().isEmpty())${stroke}@else
  <a class="${line.selected() ? "selected" : ""}" href="${onsite.app.platform.web.FormParams.address(address, java.util.Map.of("at", line.name()))}#editing"
      data-arrow="${line.name()}" aria-label="${line.words()}" aria-current="${line.selected() ? "true" : null}">
    <title>${line.words()}</title><path class="reach" d="${line.path()}"/>${stroke}</a>
  @endif
  @endfor
  @for(var part : canvas.components())
  !{gg.jte.Content box = @`<g class="${part.state()}" transform="translate(${part.x()},${part.y()})">
    <rect width="152" height="48" rx="8"/>
    <text x="12" y="${part.note().isEmpty() ? "29" : part.bar().isEmpty() ? "21" : "17"}">${part.label()}</text>
    <text class="note" x="12" y="${part.bar().isEmpty() ? "38" : "32"}">${part.note()}</text>
    @if(!part.bar().isEmpty())<path class="load" d="M12 40h${part.bar()}"/>@endif
  </g>`;}
  @if(address.isEmpty() || part.name().isEmpty())${box}@else
  <a class="${part.selected() ? "selected" : ""}" href="${address}?at=${part.name()}#editing" data-component="${part.name()}" aria-label="${part.label()}, ${part.note()}" aria-current="${part.selected() ? "true" : null}">${box}</a>
  @endif
  @endfor
  @for(var line : canvas.lines())
  @if(!line.label().isEmpty())<text class="label" x="${line.x()}" y="${line.y()}">${line.label()}</text>@endif
  @if(!line.policy().isEmpty())<text class="label" x="${line.x()}" y="${line.y()}" dy="13">${line.policy()}</text>@endif
  @endfor
</svg>
</div>
