@import onsite.app.platform.web.PageLayout
@import onsite.app.platform.html.Icons
@import onsite.app.study.plan.TodayView
@import onsite.exercise.text.HumanFormat
@param PageLayout chrome
@param TodayView view
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page beside">
  <h1 class="unseen">Today</h1>
  @if(view.rest().isEmpty())
  @template.platform.registry.next(next = view.next().get(), also = @`
    @if(view.replaceable())<form method="post" action="/today/another"><button class="link or">Pick another</button></form>@endif
    @if(view.finishable())<form method="post" action="/today/finished"><button class="link or">Mark as done</button></form>@endif
    @if(view.lesson().isPresent())<a class="or" href="${view.lesson().get()}">Read the lesson first</a>@endif
    @if(!view.why().isEmpty())<p class="hint-line why-now">Why now? ${view.why()}</p>@endif
  `)
  @elseif(view.next().isPresent())
  @template.platform.html.panel(
      eyebrow = "Today",
      title = view.rest(),
      text = "Want more? Up next: " + view.next().get().title() + ".",
      sketch = view.next().get().sketch(),
      actions = @`@template.platform.registry.start(next = view.next().get(), label = "Keep going")`)
  @else
  @template.platform.html.panel(
      eyebrow = "Today",
      title = view.rest(),
      text = "You've done every exercise, and no cards are due. Enjoy your day.",
      actions = @`<a class="button primary big" href="/progress">See your progress</a>`)
  @endif

  @if(view.countdown().isPresent())
  !{var countdown = view.countdown().get();}
  <aside class="countdown" aria-label="Your interview">
    <strong>${countdown.left()}</strong>
    <b>${countdown.until()}</b>
    @if(countdown.next().application().isPresent())
    <p><a id="next-interview" href="${countdown.next().address()}">${countdown.when()}</a></p>
    @else
    <p class="muted">${countdown.when()}</p>
    @endif
    <progress max="${countdown.days()}" value="${countdown.day()}" aria-labelledby="day"></progress>
    <p class="muted" id="day">Day ${countdown.day()} of your ${countdown.days()}-day plan</p>
    @if(!countdown.assumed().isEmpty())
    <p id="assumed">${countdown.assumed()} 
      <a href="${countdown.next().address()}${countdown.next().phase().map(phase -> "#rounds-" + phase.id()).orElse("")}">${countdown.next().phase().isEmpty() ? "Choose" : "Change the rounds"}</a>
    </p>
    @endif
    @for(var later : countdown.later())
    <p><a href="${later.address()}">${TodayView.Countdown.then(later)}</a></p>
    @endfor
    @for(var list : countdown.problems())
    <p><a class="company-list" href="${list.address()}">${list.words()}</a></p>
    @endfor
    !{var planned = view.problems().filter(list -> countdown.problems().stream().noneMatch(own -> own.address().equals(list.address())));}
    @if(planned.isPresent())<p><a href="${planned.get().address()}">${planned.get().words()}</a></p>@endif
  </aside>
  @else
  <aside aria-label="Your interview">
    @template.platform.html.empty(
        title = view.hasHadPlan() ? "Another one coming up?" : "When's your interview?",
        text = "Answer a few questions, and get a plan for every day until then.",
        action = "Make a plan",
        address = "/welcome")
  </aside>
  @endif

  <div>
    @if(view.afterward().isPresent())
    @template.study.plan.afterward(interview = view.afterward().get())
    @endif
    @if(view.undated().isPresent())
    !{var undated = view.undated().get();}
    <p class="notice fixed-dates" id="undated">
      You got through at ${undated.company()}.
      <a href="/applications/${undated.id()}#dates">Add the date of your ${undated.now().stage().phase().orElseThrow().noun()}</a> to plan for it.
    </p>
    @endif
    @if(!view.mocks().isEmpty())
    <section class="fixed-dates" id="unfinished-mocks" aria-labelledby="resume">
      <div class="list-head"><h2 id="resume">Pick up where you left off</h2></div>
      <ul class="tasks">
        @for(var mock : view.mocks())
        <li>
          <a href="${mock.address()}">
            ${Icons.of("play")}
            <span class="name">${mock.title()}</span>
            <small>${mock.state()}</small>
            <span class="time">Continue</span>
          </a>
        </li>
        @endfor
      </ul>
    </section>
    @endif
    @template.study.plan.dates(dates = view.dates())
    ${view.assigned()}
    @if(!view.list().isEmpty())
    <div class="list-head"><h2 id="list">Today’s list</h2><p class="muted">${view.summary()}</p></div>
    <ol class="tasks">
      @for(var row : view.list())
      @if(row.isOpenLesson())
      @template.study.plan.lesson-row(title = row.name(), address = row.address(), time = row.time(), icon = true)
      @else
      <li class="${row.state()}">
        !{var inside = @`
          ${Icons.of(row.state().equals("done") ? "circle-check" : row.state().equals("now") ? "circle-dot" : "circle")}
          @if(row.state().equals("done"))<span class="unseen">Done:</span>@endif
          <span class="name">${row.name()}</span> <small>${row.note()}</small>
          <span class="time">@if(row.state().equals("now"))<span class="unseen">Up next, </span>@endif${row.time()}</span>`;}
        @if(row.address().isEmpty())<div>${inside}</div>@else<a href="${row.address()}">${inside}</a>@endif
      </li>
      @endif
      @endfor
    </ol>
    @endif
    @if(view.adjustable())
    <details class="more" id="time-today">
      <summary>More or less time today?</summary>
      <form method="post" action="/today/time" class="row" role="group" aria-labelledby="time-left">
        <span id="time-left">I have</span>
        @for(int minutes : TodayView.MINUTES)
        <button class="small" name="minutes" value="${minutes}">${HumanFormat.minutes(minutes)}</button>
        @endfor
      </form>
    </details>
    @endif
    @if(view.offersPlacement())
    <p class="hint-line">Know some of this already? <a href="/placement">Skip what you know</a></p>
    @endif
    @if(view.countdown().isPresent())
    <p class="tomorrow">
      ${Icons.of("calendar")}
      <span>
        ${view.tomorrow()} <a href="/plan">See the whole plan</a>
        @if(view.countdown().get().needsStories())or <a href="/stories">prepare your stories</a>@endif
      </span>
    </p>
    @endif
  </div>

  <div>
    @if(!view.week().total().isEmpty())
    <div class="list-head"><h2 id="week">This week</h2><p class="muted">${view.week().total()}</p></div>
    <svg class="week" viewBox="0 0 288 108" width="288" height="108" role="img" aria-label="${view.week().words()}">
      @for(int i = 0; i < view.week().bars().size(); i++)
      !{var bar = view.week().bars().get(i);}
      <rect class="plan" x="${6 + 41 * i}" y="${84 - bar.planned()}" width="28" height="${bar.planned()}" rx="4"/>
      <rect class="fill" x="${6 + 41 * i}" y="${84 - bar.done()}" width="28" height="${bar.done()}" rx="4"/>
      @if(bar.off())<text x="${20 + 41 * i}" y="78">off</text>@endif
      <text class="${bar.today() ? "today" : null}" x="${20 + 41 * i}" y="104">${bar.name()}</text>
      @endfor
    </svg>
    @endif
    @if(!view.unfinished().isEmpty())
    <h2>Try again</h2>
    <ul class="shortcuts">
      @for(var link : view.unfinished())
      <li><a href="${link.address()}">${link.name()}</a> <span>${link.note()}</span></li>
      @endfor
    </ul>
    @endif
  </div>
</div>
`)
