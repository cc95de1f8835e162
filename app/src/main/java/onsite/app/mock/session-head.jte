@import onsite.app.web.Icons
@import onsite.app.mock.SessionView
@param SessionView view
<header class="top" id="session-head">
  <h1 class="brand">${Icons.of("circle-check")}<span>${view.title()}</span></h1>
  <ol class="road" aria-label="Stages">
    @for(var stage : view.stages())
    <li class="${stage.done() ? "done" : null}" aria-current="${stage.current() ? "step" : null}"><span>@if(stage.done())${Icons.of("check")}@endif${stage.name()}</span><progress max="${stage.mostSeconds()}" value="${stage.done() ? stage.mostSeconds() : stage.usedSeconds()}" data-ticking="${stage.current() && !view.round().paused() ? "true" : null}" aria-label="${stage.name()}, ${stage.minutes()} minutes"></progress></li>
    @endfor
  </ol>
  @if(!view.round().paused() && view.stageIndex() + 1 < view.stages().size())
  <form method="post" action="${view.address()}/stage" data-parts="session-head talk-log final-costs" data-focus="own-question"><input type="hidden" name="item" value="${view.round().item()}"><button aria-label="Next stage" title="Next stage"><span class="wide-only">Next stage</span>${Icons.of("arrow-right")}</button></form>
  @endif
  <p class="${view.late() ? "clock left over" : "clock left"}" role="timer" data-seconds="${view.usedSeconds()}" data-most="${60L * view.round().plan().minutes()}" data-ticking="${!view.round().paused() ? "true" : null}"><strong class="time">${view.clock()}</strong> <span class="unit">${view.late() ? "over" : "left"}</span></p>
  @if(!view.round().paused())
  <form method="post" action="${view.address()}/pause"><button>Pause</button></form>
  @endif
  <form method="post" action="${view.address()}/end" data-ask="ending"><button aria-label="End the round"><span>End<span class="wide-only"> the round</span></span></button></form>
</header>
