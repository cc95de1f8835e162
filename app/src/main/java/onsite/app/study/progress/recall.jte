@import onsite.app.study.progress.ForgettingCurveChart
@param ForgettingCurveChart curve
<figure class="chart">
  <figcaption>Cards you remembered, by days since the last review</figcaption>
  <ul class="legend">
    <li><svg viewBox="0 0 24 8" aria-hidden="true"><line class="measured" x1="0" y1="4" x2="24" y2="4"/></svg>you remembered</li>
    <li><svg viewBox="0 0 24 8" aria-hidden="true"><line class="asked" x1="0" y1="4" x2="24" y2="4"/></svg>predicted</li>
  </ul>
  <svg viewBox="0 0 440 200" width="440" height="200" role="img" aria-label="Cards you remembered, by days since the last review. The table below has the same data.">
    <line class="axis" x1="64" y1="168" x2="400" y2="168"/>
    <line class="axis" x1="64" y1="8" x2="64" y2="168"/>
    @for(var tick : curve.across())
    <line class="axis" x1="${tick.at()}" y1="168" x2="${tick.at()}" y2="172"/>
    <text x="${tick.at()}" y="188" text-anchor="middle">${tick.label()}</text>
    @endfor
    <text x="56" y="12" text-anchor="end">100%</text>
    <text x="56" y="92" text-anchor="end">50%</text>
    <text x="56" y="172" text-anchor="end">0%</text>
    <polyline class="asked" points="${curve.foreseen()}"/>
    <polyline class="measured" points="${curve.recalled()}"/>
    @for(var dot : curve.dots())
    <circle cx="${dot.x()}" cy="${dot.y()}" r="4"><title>${dot.title()}</title></circle>
    @endfor
  </svg>
  <details class="more">
    <summary>As a table</summary>
    <table class="dense">
      <thead><tr><th scope="col">Days</th><th scope="col" class="number">Cards</th><th scope="col" class="number">Remembered</th><th scope="col" class="number">Predicted</th></tr></thead>
      <tbody>
      @for(var row : curve.rows())
      <tr><th scope="row">${row.days()}</th><td class="number">${row.reviews()}</td><td class="number">${row.recalled()}</td><td class="number">${row.foreseen()}</td></tr>
      @endfor
      </tbody>
    </table>
  </details>
</figure>
