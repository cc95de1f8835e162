@import onsite.app.platform.web.PageLayout
@import onsite.app.exercises.systemdesign.DesignStartView
@import onsite.exercise.interview.Level
@param PageLayout chrome
@param DesignStartView view
!{var interview = view.interview(); var start = view.start();}
!{boolean proposing = view.pasted().filter(it -> it.proposing()).isPresent();}
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page beside">
  <section class="next" aria-labelledby="next">
    <div>
      <p class="eyebrow">System design interview <span>${interview.minutes()} min</span></p>
      <h1 id="next">${interview.title()}</h1>
      @if(!interview.problem().equals(interview.title()))<p>${interview.problem()}</p>@endif
      @if(start.open().isPresent())
      <div class="row"><a class="button primary big" href="${start.open().get().address()}">Continue</a></div>
      @else
      <form class="row" method="post"><input type="hidden" name="level" value="${view.level().id()}"><button class="${proposing ? "big" : "primary big"}">${proposing ? "Start without the facts" : "Start"}</button></form>
      @endif
    </div>
    @template.platform.html.sketch(sketch = onsite.app.platform.html.ExerciseThumbnail.of(start.exercise()))
  </section>
  <section aria-labelledby="how">
    <div class="list-head"><h2 id="how">How it works</h2></div>
    <ul class="steps">
      @if(interview.isSimulated())
      <li><b>Ask and estimate.</b> The numbers are new each time.</li>
      <li><b>Draw a design.</b> It has to work before anything else counts.</li>
      <li><b>Predict what breaks.</b> Onsite runs your design, and you can repair it.</li>
      <li><b>Explain it.</b> Your API, tables and explanations get a grade from a language model or a friend.</li>
      @else
      <li><b>Ask, estimate and draw.</b> Onsite doesn't simulate a pasted question.</li>
      <li><b>Explain it.</b> A language model or a friend grades your design and your answers.</li>
      <li><b>Come back to it.</b> It counts as practice, never toward readiness.</li>
      @endif
    </ul>
  </section>
  <section aria-labelledby="levels">
    @if(view.pasted().isPresent())@template.exercises.systemdesign.facts(view = view.pasted().get())@endif
    @template.platform.modelclient.offer-slot()
    <div class="list-head"><h2 id="levels">${start.open().isPresent() ? "Start another one" : "Or choose a level"}</h2></div>
    <ul class="tasks rounds">
      @for(Level level : Level.values())
      <li>
        <div>
          <p><span class="name">${level.label()}</span> @if(interview.isSimulated())<span class="hint-line">${view.size(level)}</span>@endif</p>
          <form method="post">
            <input type="hidden" name="level" value="${level.id()}">
            <button aria-label="Start as ${level.label()}">Start</button>
          </form>
        </div>
      </li>
      @endfor
    </ul>
  </section>
  <aside aria-labelledby="past">
    <div class="list-head"><h2 id="past">${start.past().isEmpty() ? "Prepare" : "Look back"}</h2></div>
    <ul class="shortcuts">
      @for(var past : start.past())
      <li>
        <a href="${past.address()}">${past.summary()}</a>
        <span>${past.state().level().label()}, <time datetime="${past.at().iso()}" title="${past.at().exact()}">${past.at().words()}</time></span>
      </li>
      @endfor
      @if(interview.system().isPresent())
      <li><a href="/systems/${interview.system().get().text()}">Run and break a real one</a></li>
      @endif
      @if(interview.isSimulated())<li><a href="/questions/${interview.slug().text()}">What a good answer covers</a></li>@endif
      <li><a href="/simulator">The simulator, without an interview</a></li>
    </ul>
  </aside>
</div>
`)
