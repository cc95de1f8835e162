<%-- The interviewer, on an exercise's own page. --%>
@param onsite.app.interview.mock.RoundInProgressView view
<div class="round-panel" id="session" data-id="${view.round().id().text()}" data-live="${view.live() ? "true" : null}">
  @template.interview.mock.talk(view = view, conversation = view.conversation().orElseThrow())
</div>
@if(view.invitation().isEmpty())@template.interview.mock.ending(view = view)@endif
