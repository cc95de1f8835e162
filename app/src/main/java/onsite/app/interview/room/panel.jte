<%-- The interviewer, on an exercise's own page. --%>
@param onsite.app.interview.room.RoundInProgressView view
<div class="round-panel" id="session" data-id="${view.round().id().text()}" data-live="${view.live() ? "true" : null}">
  @template.interview.room.talk(view = view, conversation = view.conversation().orElseThrow())
</div>
@if(view.invitation().isEmpty())@template.interview.room.ending(view = view)@endif
