@param onsite.app.interview.debrief.RoundDebriefs.View view
!{var debrief = view.debrief(); String level = view.feedback().map(it -> it.level()).orElse("");}
<div id="result" class="grade-line">
  <h1 id="outcome">@for(String line : debrief.headline())<span class="line">${line}</span> @endfor</h1>
  @if(!debrief.standing().isEmpty())<p class="lead" id="standing">${debrief.standing()}</p>@endif
  @if(debrief.result().read().isPresent() && !level.isEmpty())<p class="lead" id="level">${level}</p>@endif
  @if(!debrief.note().isEmpty())<p class="muted" id="why">${debrief.note()}</p>@endif
</div>
