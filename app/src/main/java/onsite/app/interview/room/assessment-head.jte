@import onsite.app.platform.html.Icons
@param onsite.app.interview.room.RoundInProgressView view
!{var timer = view.timer();}
<header class="top assessment-head" id="session-head">
  <h1 class="brand">${Icons.of("circle-check")}<span>${view.title()}</span></h1>
  <form method="post" action="${view.address()}/item" id="problems" aria-label="Problems">
    @for(var item : view.round().items())
    <button name="item" value="${item.index()}" aria-current="${item.index() == view.round().item() ? "true" : null}" aria-label="Problem ${item.index() + 1}">
      <span class="wide-only">Problem</span> ${item.index() + 1}
    </button>
    @endfor
  </form>
  <p class="clock left" role="timer" data-seconds="${timer.usedSeconds()}" data-most="${timer.mostSeconds()}" data-ticking="true">
    <strong class="time">${timer.left()}</strong> <span class="unit">left</span>
  </p>
  <form method="post" action="${view.address()}/end" data-ask="ending"><button>Finish</button></form>
</header>
