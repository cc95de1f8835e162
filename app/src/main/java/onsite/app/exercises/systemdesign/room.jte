@import onsite.app.platform.web.PageLayout
@import onsite.app.platform.web.Icons
@import onsite.app.exercises.systemdesign.DesignRoomView
@import onsite.systemdesign.DesignPhase
@param PageLayout chrome
@param DesignRoomView view
!{var now = view.now();}
@template.platform.web.layout(chrome = chrome, script = now.step() == DesignPhase.DESIGN ? "whiteboard/board-page.js" : "interview.js", top = @`
<header class="top" id="room-head">
  <h1 class="brand">${Icons.of("circle-check")}<span>${now.interview().title()}</span></h1>
  <ol class="road" aria-label="Steps">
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
<div class="panes" id="interview" data-step="${now.step().id()}">
  <section class="sheet" id="problem" tabindex="0" aria-label="Problem">
    <h2>The problem</h2>
    <p>${now.interview().problem()}</p>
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
    @if(now.step() == DesignPhase.DESIGN)
    @template.exercises.systemdesign.needs(board = view.board())
    @endif
    @if(view.more())
    <p class="hint-line">The interviewer has one more question after this one.</p>
    @endif
  </section>
  @if(now.step() != DesignPhase.CLARIFY)
  <section class="desk interview-desk" aria-label="Your work">
    @if(now.step() == DesignPhase.ESTIMATE)
    @template.exercises.systemdesign.estimating(view = view)
    @elseif(now.step() == DesignPhase.DESIGN)
    @template.exercises.systemdesign.designing(view = view)
    @elseif(now.step() == DesignPhase.DEEP_DIVE && now.walkthrough().open().isPresent())
    @template.exercises.systemdesign.walkthrough(view = view, question = now.walkthrough().open().get())
    @elseif(now.step() == DesignPhase.DEEP_DIVE && view.dive().isPresent())
    @template.exercises.systemdesign.dive(view = view)
    @elseif(now.openInvariant().isPresent())
    @template.exercises.systemdesign.invariant(view = view, invariant = now.openInvariant().get())
    @else
    <div class="diving">
      <h2>Wrap up</h2>
      <p class="lead">
        Name the next bottleneck, the single points of failure, and what you gave up. Tell the interviewer.
      </p>
      @template.platform.drawing.canvas(canvas = view.board().canvas())
      @template.exercises.systemdesign.notes(view = view)
    </div>
    <div class="actions">
      <form method="post" action="${view.address()}/go">
        <input type="hidden" name="step" value="design">
        <button>Change my design</button>
      </form>
      <span class="space"></span>
      <form method="post" action="${view.address()}/end" data-wait="Measuring your design…">
        <button class="primary">See how it went</button>
      </form>
    </div>
    @endif
  </section>
  @endif
  @template.exercises.systemdesign.conversation(view = view)
</div>
@template.exercises.systemdesign.ending(view = view)
`)
