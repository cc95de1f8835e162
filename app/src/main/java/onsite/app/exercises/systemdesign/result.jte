@import onsite.app.exercises.systemdesign.SimulationResultView
@param SimulationResultView result
!{String summary = result.summary();}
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
  @template.platform.drawing.throughput(chart = result.chart(), summary = summary)
  @template.platform.drawing.canvas(canvas = result.canvas())
</div>
