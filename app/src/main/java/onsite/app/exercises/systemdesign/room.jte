@import onsite.app.platform.web.PageLayout
@import onsite.app.platform.web.Icons
@import onsite.app.exercises.systemdesign.DesignRoomView
@param PageLayout chrome
@param DesignRoomView view
!{var now = view.now();}
@template.platform.web.layout(chrome = chrome, script = "design/room.js", top = @`
<header class="top" id="room-head">
  <h1 class="brand">${Icons.of("circle-check")}<span>${now.interview().title()}</span></h1>
  <ol class="road" id="stages" aria-label="Steps" hidden="${!view.seat().guided()}">
    @for(var stage : view.stages())
    <li class="${stage.done() ? "done" : null}" aria-current="${stage.current() ? "step" : null}">
      <span>@if(stage.done())${Icons.of("check")}@endif${stage.step().label()}</span>
      <progress max="1" value="${stage.done() ? "1" : "0"}"
                aria-label="${stage.step().label()}, ${stage.minutes()} minutes"></progress>
    </li>
    @endfor
  </ol>
  <p class="clock left" role="timer" data-ticking="true"
     data-seconds="${view.usedSeconds()}" data-most="${60L * view.minutes()}">
    <strong class="time"></strong>
    <span class="unit">left</span>
  </p>
  <form method="post" action="${view.address()}/end" data-ask="ending">
    <button aria-label="End interview"><span>End<span class="wide-only"> interview</span></span></button>
  </form>
</header>
`, content = @`
@template.platform.answers.bar(chrome = chrome, round = now.mockRound())
<div class="panes" id="interview">
  <section class="sheet" id="problem" tabindex="0" aria-label="Problem and notes">
    <h2>The problem</h2>
    @for(String paragraph : now.interview().problem().lines().filter(line -> !line.isBlank()).toList())
        <p>${paragraph}</p>
      @endfor
      @if(!now.isSimulated())
        <p class="hint-line" id="unsimulated">This design isn't simulated. Your grade comes from feedback on what you say and draw.</p>
      @endif
    @if(view.more())
    <p class="hint-line">The interviewer has one more question after this one.</p>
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
  @template.exercises.systemdesign.conversation(view = view)
</div>
@template.exercises.systemdesign.ending(view = view)
`)
