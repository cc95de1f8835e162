@import onsite.app.exercises.objectdesign.ClassDiagram
@param ClassDiagram diagram
@param String id
<svg class="classes" viewBox="0 0 ${diagram.width()} ${diagram.height()}" width="${diagram.width()}" height="${diagram.height()}" role="img" aria-label="${diagram.words()}">
  <defs>
    <marker id="${id}-has" viewBox="0 0 8 8" refX="7" refY="4" markerWidth="8" markerHeight="8" orient="auto"><path d="M1,1 L7,4 L1,7"/></marker>
    <marker id="${id}-is" viewBox="0 0 10 10" refX="9" refY="5" markerWidth="11" markerHeight="11" orient="auto"><path class="full" d="M1,1 L9,5 L1,9 Z"/></marker>
  </defs>
  @for(var line : diagram.lines())
  <path d="${line.path()}" marker-end="url(#${id}-${line.is() ? "is" : "has"})"/>
  @endfor
  @for(var type : diagram.types())
  <g class="${type.tone()}" transform="translate(${type.x()},${type.y()})">
    <rect width="${type.width()}" height="${type.height()}" rx="6"/>
    <text x="14" y="${type.note().isEmpty() ? "28" : "21"}">${type.name()}</text>
    <text class="note" x="14" y="37">${type.note()}</text>
  </g>
  @endfor
</svg>
