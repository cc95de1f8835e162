@import onsite.app.platform.html.Icons
@param onsite.app.interview.friend.SharedRoundView view
!{var seat = view.seat(); boolean running = seat.phase().equals("running");}
<header class="top" id="session-head" data-follows>
  <h1 class="brand">${Icons.of("circle-check")}<span>${seat.title()}</span></h1>
  @if(view.guide().isPresent())
  !{var timer = view.guide().get().timer();}
  @template.interview.mock.stages(timer = timer)
  @if(running && timer.hasNextStage())
  <form method="post" action="${seat.address()}/stage" data-acts>
    <button id="next-stage" name="stage" value="${timer.index() + 1}" aria-label="Next stage" title="Next stage"><span class="wide-only">Next stage</span>${Icons.of("arrow-right")}</button>
  </form>
  @endif
  <p class="clock left" role="timer" data-seconds="${timer.usedSeconds()}" data-most="${timer.mostSeconds()}"
      data-ticking="${!view.paused() ? "true" : null}">
    <strong class="time">${timer.left()}</strong> <span class="unit">left</span>
  </p>
  <form method="post" action="${seat.address()}/${!running ? "begin" : view.paused() ? "resume" : "pause"}" data-acts>
    <button id="pause" class="${view.paused() ? "primary" : null}">${!running ? "Start the clock" : view.paused() ? "Resume" : "Pause"}</button>
  </form>
  @else
  <span class="space"></span>
  @if(running)<p class="muted">${seat.other()} ${view.paused() ? "has paused the round." : "is keeping time."}</p>@endif
  @endif
  @if(running)<button type="button" id="end" aria-label="End the round"><span>End<span class="wide-only"> the round</span></span></button>
  @elseif(seat.host())<form method="post" action="${seat.address()}/withdraw"><button aria-label="Withdraw the link"><span>Withdraw<span class="wide-only"> the link</span></span></button></form>
  @endif
</header>
