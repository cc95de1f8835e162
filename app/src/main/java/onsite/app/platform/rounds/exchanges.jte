@param java.util.List<onsite.rubrics.Exchange> exchanges
@param String speaker = "You"
<div class="lines">@for(var each : exchanges)
  @if(!each.interviewer().isBlank())<div><b>Interviewer</b><p class="asks">${each.interviewer()}</p></div>@endif
  @if(!each.candidate().isBlank())<div class="me"><b>${speaker}</b><p class="asks">${each.candidate()}</p></div>@endif
@endfor</div>
