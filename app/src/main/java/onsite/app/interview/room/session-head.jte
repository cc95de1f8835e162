@import onsite.app.platform.web.Icons
@import onsite.app.interview.room.RoundInProgressView
@param RoundInProgressView view
!{var timer = view.timer();}
<%-- An exercise in the shared editor shows its own stages. --%>
!{boolean hasOutline = view.coding().isPresent() || view.messageBox().isEmpty();}
<header class="top" id="session-head" data-coding="${view.isCoding() ? "true" : null}">
  <h1 class="brand">${Icons.of("circle-check")}<span>${view.title()}</span></h1>
  @if(hasOutline)
  @template.interview.mock.stages(timer = timer)
  @else
  <span class="space"></span>
  @endif
  @if(hasOutline && !view.round().paused() && timer.hasNextStage())
  <form method="post" action="${view.address()}/stage" data-parts="session-head talk-log" data-focus="own-question">
    <input type="hidden" name="item" value="${view.round().item()}">
    <button aria-label="Next stage" title="Next stage"><span class="wide-only">Next stage</span>${Icons.of("arrow-right")}</button>
  </form>
  @endif
  <p class="${timer.late() ? "clock left over" : "clock left"}" role="timer" data-seconds="${timer.usedSeconds()}"
      data-most="${timer.mostSeconds()}" data-ticking="${!view.round().paused() ? "true" : null}">
    <strong class="time">${timer.left()}</strong> <span class="unit">${timer.late() ? "over" : "left"}</span>
  </p>
  @if(!view.round().paused() && view.round().current().filter(item -> !item.room().isEmpty()).isEmpty())
  <form method="post" action="${view.address()}/pause"><button>Pause</button></form>
  @endif
  <form method="post" action="${view.address()}/end" data-ask="ending"><button aria-label="End the round"><span>End<span class="wide-only"> the round</span></span></button></form>
</header>
