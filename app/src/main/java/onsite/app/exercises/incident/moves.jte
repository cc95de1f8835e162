@import onsite.incident.shift.EvaluatedAction
@param onsite.app.exercises.incident.ShiftDebrief view
@if(!view.steps().isEmpty())
<table class="moves">
  <thead>
    <tr>
      <th scope="col"><span class="unseen">Time since you were paged</span></th>
      <th scope="col"><span class="unseen">Step</span></th>
      <th scope="col">Failing</th>
      <th scope="col">After</th>
    </tr>
  </thead>
  <tbody>
    @for(var step : view.steps())
    !{var action = step.action();}
    <tr>
      <td>${view.time(step.second())}</td>
      <th scope="row">${step.what()} <small>${step.note()}</small></th>
      <td>${action.flatMap(EvaluatedAction::before).map(it -> it + "%").orElse("")}</td>
      !{boolean harmed = action.filter(it -> it.outcome() == EvaluatedAction.Outcome.HARMED).isPresent();}
      !{boolean relieved = action.filter(it -> it.outcome().isRelief()).isPresent();}
      !{var failingAfter = action.flatMap(EvaluatedAction::after).map(it -> it + "%").orElse("");}
      <td class="${harmed ? "cost" : relieved ? "won" : ""}">${failingAfter}</td>
    </tr>
    @endfor
  </tbody>
</table>
@endif
