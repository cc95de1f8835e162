<%-- The interviewer, on an exercise's own page. --%>
@param onsite.app.interview.room.RoundInProgressView view
<div class="round-panel" id="session" data-id="${view.round().id().text()}">
  @template.interview.room.talk(view = view)
</div>
