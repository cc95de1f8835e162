@import onsite.app.platform.submissions.TestTimesChart
@param TestTimesChart strip
<figure class="strip">
  <svg viewBox="0 0 ${strip.width()} 41" width="${strip.width()}" height="41" role="img" aria-label="${strip.bars().size()} tests, the slowest took ${strip.slowest()}">
    @for(var bar : strip.bars())
    <rect class="${bar.tone()}" x="${bar.x()}" y="${bar.y()}" width="${bar.width()}" height="${bar.height()}"><title>${bar.title()}</title></rect>
    @endfor
    <line x1="0" y1="40.5" x2="${strip.width()}" y2="40.5"/>
  </svg>
  <details class="more">
    <summary>As a table</summary>
    <table class="dense">
      <thead><tr><th scope="col">Test</th><th scope="col">Verdict</th><th scope="col" class="number">CPU time</th></tr></thead>
      <tbody>
      @for(var row : strip.rows())
      <tr><td>${row.name()}</td><td>@template.platform.submissions.verdict(sign = row.verdict())</td><td class="number">${row.time()}</td></tr>
      @endfor
      </tbody>
    </table>
  </details>
</figure>
