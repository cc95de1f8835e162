<%-- The interviewer, on an exercise's own page. --%>
@param onsite.app.interview.room.RoundInProgressView view
<div class="round-panel" id="session" data-id="${view.round().id().text()}">
  @template.interview.room.talk(view = view)
</div>
@if(view.isOnOwnPage())
  @template.interview.room.finishing(view = view)
@else
  @template.interview.room.ending(view = view)
@endif
