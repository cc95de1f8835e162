@import java.util.Map
@import onsite.app.platform.drawing.CanvasArrow
@import onsite.app.platform.web.FormParams
@import onsite.app.platform.html.Icons
@param onsite.app.platform.drawing.DesignCanvas canvas
@param String marker
@param String address = ""
<%-- With an address, shapes and calls link to their settings. board-scene.js reads the data attributes. --%>
<svg class="canvas" viewBox="${canvas.left()} ${canvas.top()} ${canvas.width()} ${canvas.height()}"
     width="${canvas.width()}" height="${canvas.height()}">
  <defs>
    <marker id="${marker}" viewBox="0 0 8 8" refX="7" refY="4" markerWidth="8" markerHeight="8" orient="auto">
      <path d="M1,1 L7,4 L1,7"/>
    </marker>
  </defs>
  <g data-scene>
    @for(var line : canvas.lines())
    !{var arrow = line.arrow(); boolean isCall = arrow.role() == CanvasArrow.Role.CALL;}
    <a class="${arrow.style()}${arrow.role() != CanvasArrow.Role.FALLBACK && arrow.id().equals(canvas.selected()) ? " selected" : ""}"
       href="${address.isEmpty() ? null : FormParams.address(address, Map.of("at", arrow.id())) + "#editing"}"
       data-id="${arrow.id()}" data-arrow="${isCall ? arrow.id() : null}" data-text="${arrow.text()}"
       data-from="${arrow.from()}" data-to="${arrow.to()}" data-x="${line.x()}" data-y="${line.y()}">
      <title>${arrow.words()}</title>
      <path class="reach" d="${line.path()}"/>
      <path class="wire" d="${line.path()}" marker-end="url(#${marker})"/>
      @for(int i = 0; i < arrow.rows().size(); i++)
      <text class="label" x="${line.x()}" y="${line.baseline(i)}">${arrow.rows().get(i)}</text>
      @endfor
    </a>
    @endfor
    @for(var placed : canvas.shapes())
    !{var shape = placed.shape(); var at = placed.at();}
    <a class="${shape.style()}${shape.id().equals(canvas.selected()) ? " selected" : ""}"
       href="${address.isEmpty() ? null : FormParams.address(address, Map.of("at", shape.id())) + "#editing"}"
       data-id="${shape.id()}" data-component="${shape.isPart() ? shape.id() : null}" data-text="${shape.text()}"
       data-x="${at.x()}" data-y="${at.y()}" data-width="${shape.width()}" data-height="${shape.height()}"
       transform="translate(${at.x()} ${at.y()})">
      <title>${shape.words()}</title>
      <path class="shell" d="${shape.outline()}"/>
      @if(!shape.trim().isEmpty())<path class="trim" d="${shape.trim()}"/>@endif
      @if(!shape.icon().isEmpty())
      <svg x="${shape.left()}" y="${shape.baseline(0) - 13}" width="16" height="16">${Icons.of(shape.icon())}</svg>
      @endif
      @for(int i = 0; i < shape.rows().size(); i++)
      !{var row = shape.rows().get(i);}
      <text class="in-${row.font().id()}" x="${shape.left(row)}" y="${shape.baseline(i)}">${row.text()}</text>
      @endfor
      @if(shape.bar().isPresent())<path class="load" d="${shape.bar().get()}"/>@endif
    </a>
    @endfor
  </g>
</svg>
