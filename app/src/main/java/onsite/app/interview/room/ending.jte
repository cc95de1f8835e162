@param onsite.app.interview.room.RoundInProgressView view
<dialog id="ending" aria-labelledby="ending-title">
  <h2 id="ending-title">End the round?</h2>
  <div id="ending-limit">
  @if(view.owesAnswer())
  <p class="notice warn">The interviewer is waiting for your answer. If you end now, that question stays unanswered.</p>
  @endif
  @if(view.unsubmitted())
  <p class="notice warn">Your latest code has no verdict yet. It only counts if you submit it.</p>
  @endif
  @if(view.round().isRetry())
      <p>This is practice, so you can stop whenever you like.</p>
    @elseif(view.unseen().isPresent())
  <p class="notice warn">The interviewer has another question for you. If you end now, it stays unanswered.</p>
  @elseif(view.counts())
  <p>You can't reopen it afterward.</p>
  @else
  <p class="notice warn">If you end it now, this round gets no grade, because there isn't enough to grade yet.
    @if(!view.round().plan().picked())
    Unless it's only practice, Progress counts it as a round you didn't pass.
    @endif</p>
  @endif
  </div>
  <p class="notice bad" id="ending-unsaved" role="alert" hidden></p>
  <div class="row">
    @if(view.unseen().isPresent())<form method="post" action="${view.address()}/item"><button class="primary" name="item" value="${view.unseen().get()}">Go to the next question</button></form>@endif
    <form method="post" action="${view.address()}/end"><button class="${view.unseen().isPresent() ? null : "primary"}">End the round</button></form>
    <form method="dialog"><button autofocus>Keep going</button></form>
  </div>
</dialog>
