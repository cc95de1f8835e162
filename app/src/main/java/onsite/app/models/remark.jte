@param onsite.app.models.LlmInterviewerRemarks.PendingRemark awaited
!{boolean automatic = awaited.button().isEmpty() && awaited.failure().isEmpty();}
<form method="post" action="${awaited.action()}" class="awaiting" id="remark" data-parts="talk-log" data-soon="${automatic ? "0" : null}" data-say="#talk-log > :last-child:is(.by-model, .awaiting)">
  @if(!awaited.failure().isEmpty())<p class="hint-line while-idle">${awaited.failure()} The interview goes on without it.</p>@endif
  @if(!automatic)<button class="small" id="get-remark">${awaited.failure().isEmpty() ? awaited.button() : "Try again"}</button>@endif
  <p class="hint-line while-busy">${awaited.model()} is thinking. You don't have to wait.</p>
</form>
