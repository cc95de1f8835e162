<%-- A round's clock, and its buttons. --%>
@param onsite.app.interview.room.RoundInProgressView view
!{var timer = view.timer();}
<p class="${timer.late() ? "clock left over" : "clock left"}" role="timer" data-seconds="${timer.usedSeconds()}"
    data-most="${timer.mostSeconds()}" data-ticking="${!view.round().paused() ? "true" : null}">
  <strong class="time">${timer.left()}</strong> <span class="unit">${timer.late() ? "over" : "left"}</span>
</p>
@if(!view.round().paused() && !view.isOnOwnPage())
  <form method="post" action="${view.address()}/pause"><button>Pause</button></form>
@endif
<form method="post" action="${view.address()}/end" data-ask="ending">
  @if(view.isOnOwnPage() && view.round().following().isPresent())
    <button>Next question</button>
  @else
    <button aria-label="End the round"><span>End<span class="wide-only"> the round</span></span></button>
  @endif
</form>
