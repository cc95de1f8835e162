@import onsite.app.platform.report.ComplexityChart
@param ComplexityChart chart
<figure class="chart">
  <figcaption>${chart.sentence()}</figcaption>
  @if(!chart.dots().isEmpty())
  <ul class="legend">
    <li><svg viewBox="0 0 24 8" aria-hidden="true"><line class="measured" x1="0" y1="4" x2="24" y2="4"/></svg>${chart.measuredLabel()}</li>
    <li><svg viewBox="0 0 24 8" aria-hidden="true"><line class="asked" x1="0" y1="4" x2="24" y2="4"/></svg>${chart.askedLabel()}</li>
  </ul>
  <svg viewBox="0 0 440 200" width="440" height="200" role="img" aria-label="${chart.sentence()}">
    <line class="axis" x1="64" y1="168" x2="400" y2="168"/>
    <line class="axis" x1="64" y1="8" x2="64" y2="168"/>
    @for(var tick : chart.across())
    <line class="axis" x1="${tick.at()}" y1="168" x2="${tick.at()}" y2="172"/>
    <text x="${tick.at()}" y="188" text-anchor="middle">${tick.label()}</text>
    @endfor
    @for(var tick : chart.up())
    <line class="axis" x1="60" y1="${tick.at()}" x2="64" y2="${tick.at()}"/>
    <text x="56" y="${tick.at()}" dy="4" text-anchor="end">${tick.label()}</text>
    @endfor
    <polyline class="asked" points="${chart.asked()}"/>
    <polyline class="measured" points="${chart.measured()}"/>
    @for(var dot : chart.dots())
    <circle cx="${dot.x()}" cy="${dot.y()}" r="4"><title>${dot.title()}</title></circle>
    @endfor
  </svg>
  <details class="more">
    <summary>As a table</summary>
    <table class="dense">
      <thead><tr><th scope="col" class="number">n</th><th scope="col" class="number">${chart.amount()}</th></tr></thead>
      <tbody>
      @for(var row : chart.rows())
      <tr><td class="number">${row.size()}</td><td class="number">${row.amount()}</td></tr>
      @endfor
      </tbody>
    </table>
  </details>
  @endif
</figure>
