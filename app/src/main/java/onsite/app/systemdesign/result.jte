@import onsite.app.systemdesign.SimulationResultView
@param SimulationResultView result
!{var chart = result.chart(); String summary = result.summary();}
<div class="result-head ${result.tone()}"><h2 id="result" tabindex="-1">${result.headline()}</h2><p>${summary}</p></div>
<table class="dense">
  <thead><tr><td></td><th scope="col">Predicted</th><th scope="col">Measured</th><th scope="col">Objective</th></tr></thead>
  <tbody>
  @for(var row : result.rows())
  <tr><th scope="row">${row.name()}</th><td>${row.predicted()}</td><td class="${row.missed() ? "bad" : null}">${row.measured()}</td><td>${row.objective()}</td></tr>
  @endfor
  </tbody>
</table>
<div class="two">
  <figure>
    <figcaption>Successful requests per second</figcaption>
    <svg class="plot" viewBox="0 0 ${chart.width()} ${chart.height()}" role="img" aria-label="${summary}">
      @for(var tick : chart.ticks())
      <path class="grid" d="M64 ${tick.at()}H${chart.width()}"/><text class="left" x="56" y="${tick.at()}">${tick.label()}</text>
      @endfor
      @if(!chart.event().isEmpty())<path class="when" d="M${chart.event()} 8V${chart.height() - 28}"/><text class="bad" x="${chart.event()}" dx="6" y="12">It happened here</text>@endif
      <path class="real" d="${chart.served()}"/>
      @for(var time : chart.times())<text class="${time.label().equals("0") ? "" : "left"}" x="${time.at()}" y="${chart.height() - 10}">${time.label()}</text>@endfor
    </svg>
  </figure>
  @template.drawing.canvas(canvas = result.canvas())
</div>
