@import onsite.app.platform.html.Icons
@import onsite.app.platform.html.Markdown
@import onsite.app.platform.web.PageLayout
@import onsite.exercise.text.HumanFormat
@import onsite.app.study.progress.ProgressView
@param PageLayout chrome
@param ProgressView view
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page">
@template.platform.practice.progress-tabs(current = "progress")
<div class="sections">
  <header>
    @if(!view.goal().isEmpty())<p class="trail">${view.goal()}</p>@endif
    <h1 class="spoken" id="ready">${view.readiness().summary()}</h1>
  </header>
  @template.study.progress.readiness(view = view.readiness())
  @if(!view.habits().isEmpty())
    <section aria-labelledby="habits">
      <div class="list-head"><h2 id="habits">What keeps coming up in your debriefs</h2></div>
      <ul class="tasks habits">
        @for(var trend : view.habits())
          <li class="${trend.isFading() ? "fading" : null}">
            <a href="/interview/session/${trend.latest()}">
              ${Icons.of(trend.isFading() ? "circle-check" : "circle")}
              <span class="name">${trend.habit().goal()}</span>
              <small>${ProgressView.describe(trend)}</small>
            </a>
          </li>
        @endfor
      </ul>
    </section>
  @endif
  @if(view.hasPractice())
  <section aria-labelledby="days">
    <div class="list-head"><h2 id="days">Your practice</h2></div>
    <div class="practiced">
      <svg class="heat" viewBox="0 0 ${view.weeks().size() * 14} 114" width="${view.weeks().size() * 14}" height="114" role="img" aria-labelledby="heat-title">
        <title id="heat-title">Practice by day. “Day by day” below has the same data.</title>
        @for(int w = 0; w < view.weeks().size(); w++)
        !{var week = view.weeks().get(w);}
        @if(!week.month().isEmpty())<text x="${w * 14}" y="10">${week.month()}</text>@endif
        @for(int d = 0; d < 7; d++)
        !{var day = week.days().get(d);}
        @if(!day.future())<rect class="level-${day.level()}" x="${w * 14}" y="${16 + d * 14}" width="11" height="11" rx="2"><title>${day.words()}</title></rect>@endif
        @endfor
        @endfor
      </svg>
      <dl class="numbers">
        @if(view.practice().activeDays() > 0)
        <div>
          <dt>${view.practice().activeDays() == 1 ? "day" : "days"} practiced in the last 4 weeks</dt>
          <dd>${view.practice().activeDays()}</dd>
        </div>
        @endif
        @if(view.practice().solved() > 0)
        <div>
          <dt>${view.practice().solved() == 1 ? "problem" : "problems"} solved@if(!view.help().helped().isEmpty()): ${view.help().words()}@endif</dt>
          <dd>${view.practice().solved()}</dd>
        </div>
        @endif
        @if(view.practice().recent().recalled() > 0)<div><dt>cards remembered</dt><dd>${view.practice().remembered()}</dd></div>@endif
      </dl>
    </div>
  </section>
  @endif
  <div class="folds">
    @if(!view.help().helped().isEmpty())
    @template.platform.html.fold(
        title = "Solved with help",
        note = String.valueOf(view.help().helped().size()),
        id = "helped",
        content = @`
    <ul class="tasks">
      @for(var problem : view.help().helped())
      <li><a href="${problem.address()}"><span class="name">${problem.name()}</span> <small>${problem.standing()}</small></a></li>
      @endfor
    </ul>`)
    @endif
    @if(!view.mistakes().isEmpty())
    @template.platform.html.fold(title = "Mistakes that hints found", id = "mistakes", content = @`<div class="inside">
      @for(var mistake : view.mistakes())
      <h3><a href="${mistake.address()}">${mistake.problem()}</a></h3>
      ${Markdown.render(mistake.hint())}
      @endfor
    </div>`)
    @endif
    @if(!view.failures().isEmpty())
    @template.platform.html.fold(title = "Failed submissions", note = String.valueOf(view.failedSubmissions()), id = "failures", content = @`<div class="inside">
      <p class="muted">How often your code for a coding problem got each verdict.</p>
      @for(var failure : view.failures())
      <h3>${failure.verdict()}, ${failure.count() == 1 ? "once" : failure.count() + " times"}</h3>
      <p>${failure.advice()}</p>
      @if(!failure.training().isEmpty())<p class="row">Practice with @for(var problem : failure.training())<a href="${problem.address()}">${problem.name()}</a> @endfor</p>@endif
      @endfor
    </div>`)
    @endif
    @if(!view.readiness().totals().isEmpty())
    @template.platform.html.fold(title = "Mock rounds by skill", id = "totals", content = @`<div class="inside">
      <p>These totals add up related rounds, such as coding rounds and bug squashes. They don't say whether you're on track.</p>
      <dl class="facts">@for(var total : view.readiness().totals())<div><dt>${total.skill()}</dt><dd>${total.tally()}</dd></div>@endfor</dl>
    </div>`)
    @endif
    @if(!view.stages().isEmpty())
    @template.platform.html.fold(title = "Where your time goes in mock rounds", content = @`<div class="inside">
      @for(var round : view.stages())
      <h3>${round.name()}, ${HumanFormat.count(round.exercises(), "exercise", "exercises")}</h3>
      <dl class="facts">@for(var stage : round.stages())<div><dt>${stage.name()}</dt><dd>${stage.words()}</dd><dd class="hint-line">usually ${stage.usual() + " min"}</dd></div>@endfor</dl>
      @endfor
    </div>`)
    @endif
    @if(view.cards() > 0)
    @template.platform.html.fold(title = "Cards", note = view.cards() + " of " + view.cardsThere() + " seen", content = @`<div class="inside">
      <p>Cards come back when your chance of remembering them falls to about 90%.</p>
      <h3>Coming up</h3>
      <dl class="facts">@for(var day : view.coming())<div><dt>${day.day()}</dt><dd>${day.cards()}</dd></div>@endfor</dl>
      @if(!view.retention().isEmpty())
      <h3>Remembered</h3>
      <dl class="facts">@for(var week : view.retention())<div><dt>Week of ${week.week()}</dt><dd>${week.recalled()} of ${week.reviews()}</dd></div>@endfor</dl>
      @endif
      @if(!view.recall().rows().isEmpty())@template.study.progress.recall(curve = view.recall())@endif
    </div>`)
    @endif
    @if(view.hasPractice())
    @template.platform.html.fold(title = "Day by day", content = @`<ul class="inside plain-list">
      @for(var week : view.weeks().reversed())@for(var day : week.days().reversed())@if(day.level() > 0)<li>${day.words()}</li>@endif@endfor@endfor
    </ul>`)
    @endif
    @template.platform.html.fold(title = "How reliable is this?", content = @`<div class="inside">
      <p>Onsite has no data from real interviews, so it can't predict yours. It looks at your last eight mock rounds of each kind, within 60 days.
        A pass in one kind never counts for another.</p>
      <p>Retakes, easy problems, problems you pick yourself, and exercises you've already worked on are practice.
        So is a pass with a repeated story. Practice doesn't count here, and neither do your own grades.
        A round that you leave unfinished counts as one you didn't pass.</p>
      <p>Without feedback on your explanation, a coding round passes on its code alone. Onsite can't tell if you look up an answer, or fill in a friend's form yourself.</p>
      <p><a href="/applications">Change your interviews</a></p>
    </div>`)
  </div>
  @if(view.hasPractice())<p class="hint-line"><a href="/export.json" download>Download your data</a></p>@endif
</div>
</div>
`)
