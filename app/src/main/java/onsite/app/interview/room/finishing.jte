<%-- Asks before the work on an exercise's own page ends. --%>
@param onsite.app.interview.room.RoundInProgressView view
!{boolean hasAnother = view.round().following().isPresent();}
<dialog id="ending" aria-labelledby="ending-title">
  <h2 id="ending-title">${hasAnother ? "Go to the next question?" : "End the round?"}</h2>
  <div id="ending-limit">
    @if(view.skipsQuestions())
      <p class="notice warn">The interviewer has more questions about your work. If you stop now, they stay unanswered.</p>
    @endif
    <p>Your work counts as it is now, and you can't come back to it.</p>
  </div>
  <p class="notice bad" id="ending-unsaved" role="alert" hidden></p>
  <div class="row">
    <form method="post" action="${view.address()}/end" data-wait="One moment…">
      <input type="hidden" name="review" value="yes">
      <button class="primary">${hasAnother ? "Go on" : "End the round"}</button>
    </form>
    <form method="dialog"><button autofocus>Keep going</button></form>
  </div>
</dialog>
