<%-- The top of a statement whose adapter has a timing: the stages, the stage's title, and a way to start the clock. --%>
@import onsite.app.platform.editor.EditorRequest
@import onsite.app.platform.html.Icons
@param EditorRequest<?> request
@param String title
@param int minutes
!{var attempt = request.attempt();}
@template.platform.editor.stages(parts = attempt.parts(), stage = request.stage(), noun = request.stageNoun())
@if(attempt.round().isEmpty() && request.stage() == 1)
<form method="post" action="/mocks/single" class="row" id="start-clock">
  <button name="exercise" value="${attempt.exercise().text()}">${Icons.of("timer")}Start the clock</button>
  <span class="hint-line">This starts a mock round with fresh code, and ends with a debrief.</span>
</form>
@endif
<div class="row"><h3 id="asks">${title}</h3><span class="hint-line">About ${minutes} min</span></div>
