@import onsite.app.platform.web.PageLayout
@import onsite.app.platform.html.Icons
@import onsite.app.exercises.systemdesign.DesignRoomView
@param PageLayout chrome
@param DesignRoomView view
!{var now = view.now();}
@template.platform.context.room(chrome = chrome, script = "design/room.js", title = now.interview().title(), panel = view.panel(), stages = @`
  <ol class="road" id="stages" aria-label="Steps" hidden="${!view.isGuided()}">
    @for(var stage : view.stages())
      <li class="${stage.done() ? "done" : null}" aria-current="${stage.current() ? "step" : null}">
        <span>@if(stage.done())${Icons.of("check")}@endif${stage.step().label()}</span>
        <progress max="1" value="${stage.done() ? "1" : "0"}"
            aria-label="${stage.step().label()}, ${stage.minutes()} minutes"></progress>
      </li>
    @endfor
  </ol>
`, controlsOutsideRound = @`
  <form method="post" action="${view.address()}/end" data-ask="ending"><button>End</button></form>
`, content = @`
<div class="panes" id="interview">
  <section class="sheet" id="problem" tabindex="0" aria-label="Problem and notes">
    <h2>The problem</h2>
    @for(String paragraph : now.interview().problem().lines().filter(line -> !line.isBlank()).toList())
        <p>${paragraph}</p>
      @endfor
      @if(!now.isSimulated())
        <p class="hint-line" id="unsimulated">This design isn't simulated. Your grade comes from feedback on what you say and draw.</p>
      @endif
    <div id="confirmed">
      @if(!view.confirmed().isEmpty())
      <h3>Confirmed</h3>
      <ul>
        @for(String fact : view.confirmed())
        <li>${fact}</li>
        @endfor
      </ul>
      @endif
    </div>
    @template.exercises.systemdesign.needs(board = view.board())
    @template.exercises.systemdesign.heard(view = view)
    @template.exercises.systemdesign.extras(view = view)
  </section>
  <section class="desk interview-desk" aria-label="Your work">
    @template.exercises.systemdesign.board(board = view.board(), address = view.address(), draft = view.draft("board"))
    @template.exercises.systemdesign.stage(view = view)
  </section>
  @if(view.panel().isPresent())
    ${view.panel().get().talk()}
  @else
    @template.exercises.systemdesign.alone(view = view)
  @endif
</div>
`)
