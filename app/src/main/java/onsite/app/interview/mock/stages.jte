@param onsite.app.interview.mock.RoundTimer timer
<ol class="road" aria-label="Stages">
  @for(int i = 0; i < timer.stages().size(); i++)
  !{var stage = timer.stages().get(i); long most = 60L * stage.minutes().most(); boolean done = i < timer.index(); boolean current = i == timer.index();}
  <li class="${done ? "done" : null}" aria-current="${current ? "step" : null}">
    <span>@if(done)${onsite.app.platform.html.Icons.of("check")}@endif${stage.name()}</span>
    <progress max="${most}" value="${done ? most : timer.usedSeconds(i)}"
        data-ticking="${current && !timer.round().paused() ? "true" : null}"
        aria-label="${stage.name()}, ${stage.minutes().toString()} minutes"></progress>
  </li>
  @endfor
</ol>
