@import onsite.app.exercises.incident.CapacityView
@param CapacityView view
@param java.util.List<onsite.incident.capacity.LoadTestResult> runs
<div class="table-frame" tabindex="0" role="group" aria-label="Runs"><table class="dense">
  <thead>
    <tr>
      <th scope="col">Run</th>
      <th scope="col">Objective</th>
      <th scope="col" class="number">Median</th>
      <th scope="col" class="number">p99</th>
      <th scope="col" class="number">Failed</th>
      <th scope="col" class="number">Busy in payments</th>
      <th scope="col" class="number">Connections in use</th>
    </tr>
  </thead>
  <tbody>
    @for(var run : runs)
    <tr>
      <th scope="row" class="nowrap">${view.name(run)}</th>
      <td>${run.meetsObjective() ? "Met" : run.isDisturbed(view.exercise()) ? "Unclear: the computer was busy" : "Missed"}</td>
      <td class="number nowrap">${CapacityView.time(run.median())}</td>
      <td class="number nowrap">${CapacityView.time(run.p99())}</td>
      <td class="number">${run.failed() == 0 ? "" : String.valueOf(run.failed())}</td>
      <td class="number">${CapacityView.decimal(run.gauges().paying() / 10.0)}</td>
      <td class="number">${CapacityView.decimal(run.gauges().connections() / 10.0)}</td>
    </tr>
    @endfor
  </tbody>
</table></div>
<p class="hint-line">Threads and connections are averages over a run, for all servers together.</p>
