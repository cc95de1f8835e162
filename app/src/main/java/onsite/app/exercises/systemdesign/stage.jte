<%-- What the interviewer wants now, below the board. --%>
@import onsite.systemdesign.session.DesignPhase
@param onsite.app.exercises.systemdesign.DesignRoomView view
!{var now = view.now();}
!{String go = view.address() + "/go";}
<div id="stage" data-step="${now.step().id()}">
  @if(now.review().pending().isEmpty() && view.shownRun().isPresent())
  @template.exercises.systemdesign.shown(view = view.shownRun().get())
  @endif
  @if(now.review().pending().isPresent())
  @template.exercises.systemdesign.review(heard = view.heard(), address = view.address())
  @elseif(!view.isGuided())
  <div class="actions">
    <span class="hint-line">Ask, estimate and draw in any order. When you're both done, end the interview.</span>
  </div>
  @elseif(now.step().compareTo(DesignPhase.DEEP_DIVE) < 0)
  <div class="actions">
    @if(now.step() == DesignPhase.CLARIFY)
    <span class="hint-line">Look up the requirements, estimate and draw in any order.</span>
    <span class="space"></span>
    @template.exercises.systemdesign.onward(action = go, step = "estimate", label = "I know enough")
    @elseif(now.step() == DesignPhase.ESTIMATE)
    <span class="hint-line">@if(now.isSimulated())Enter your math under Your notes@else Explain your math in a message@endif: <code>20M users × 10/day ÷ 86,400</code></span>
    <span class="space"></span>
    @template.exercises.systemdesign.onward(action = go, step = "design", label = "Done estimating", primary = true)
    @elseif(view.canRunAgain())
    <span class="space"></span>
    @template.exercises.systemdesign.onward(action = view.address() + "/run", label = "Run it again", waiting = "Running your design…", primary = true)
    @template.exercises.systemdesign.onward(action = go, step = "deep-dive", label = "Back to the questions")
    @else
    <span class="hint-line">Explain your design as you draw, including your API and your tables.</span>
    <span class="space"></span>
    @template.exercises.systemdesign.onward(action = go, step = "deep-dive", label = "Done designing", waiting = "Reading your design…", primary = true)
    @endif
  </div>
  @elseif(now.step() == DesignPhase.DEEP_DIVE && view.dive().isPresent())
  @template.exercises.systemdesign.dive(view = view)
  @elseif(now.openInvariant().isPresent())
  !{var invariant = now.openInvariant().get();}
  <div class="diving">
    <h2>${invariant.question(now)}</h2>
    <p class="lead">Explain what your design does. Anything you've already said or written counts.</p>
  </div>
  <div class="actions" id="onward">
    <span class="space"></span>
    @template.exercises.systemdesign.onward(action = view.address() + "/next", label = "Next question", primary = now.isAnswered(invariant))
  </div>
  @else
  <div class="diving">
    <h2>Wrap up</h2>
    <p class="lead">Name the next bottleneck, the single points of failure, and what you gave up.</p>
  </div>
  <div class="actions">
    <span class="space"></span>
    @template.exercises.systemdesign.onward(action = view.address() + "/end", label = "See how it went", waiting = now.isSimulated() ? "Measuring your design…" : null, primary = true)
  </div>
  @endif
</div>
