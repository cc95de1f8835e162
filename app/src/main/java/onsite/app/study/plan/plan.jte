@import onsite.app.platform.web.PageLayout
@import onsite.app.platform.html.Icons
@import onsite.app.platform.html.ExerciseThumbnail
@import onsite.exercise.text.HumanFormat
@import onsite.app.study.plan.PlanView
@import onsite.coach.plan.Plan
@import onsite.coach.plan.PlanOutcome
@import onsite.exercise.Difficulty
@param PageLayout chrome
@param PlanView view
!{var fields = view.form().fields(); var adding = view.adding(); var outcome = view.outcome().orElse(null);}
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page narrow sections">
  <header>
    <p class="trail"><a href="/today">Today</a></p>
    <h1 class="${outcome instanceof Plan ? null : "unseen"}">Your plan</h1>
    @if(outcome instanceof Plan plan)
    !{var ahead = view.interviews().stream().filter(each -> !each.date().isBefore(plan.target().date())).toList();}
    @for(var each : ahead)
    <form method="post" action="/plan/interviews/remove" class="row lead">
      <span>${PlanView.heading(plan, each)}.</span>
      @if(each.application().isPresent())
      <a href="${each.address()}" aria-label="Open ${each.name()}">Open</a>
      @else
      @if(each.date().equals(plan.target().date()))<a href="#target">Change</a>@endif
      @if(ahead.size() > 1)<button class="link" name="date" value="${each.date().toString()}" aria-label="Remove ${each.name()}">Remove</button>@endif
      @endif
    </form>
    @endfor
    <p><a href="/welcome">Add another interview</a></p>
    @if(PlanView.lacksRest(plan))<p id="no-rest">This plan has no days off. <a href="#target">Choose some</a></p>@endif
    @endif
    @if(view.list().isPresent())<p><a href="${view.list().get().address()}">${view.list().get().words()}</a></p>@endif
    @if(view.offersPlacement())<p>Know some of this already? <a href="/placement">Skip what you know</a></p>@endif
  @for(var each : view.unplanned())
    <form method="post" action="/plan/interview" class="row muted">
      Your ${each.name()} is on ${PlanView.date(each.date(), "MMMM d")}.
      <button name="application" value="${each.application().orElseThrow()}">Plan for it</button>
    </form>
    @endfor
  </header>
  @template.study.plan.dates(dates = view.dates())
  @if(outcome instanceof Plan plan)
  !{var reasons = view.why(plan); var shared = reasons.shared();}
  <div class="folds" id="weeks">
    @for(var week : PlanView.weeks(plan).entrySet())
    @template.platform.html.fold(
        title = PlanView.week(plan, week.getKey()),
        note = PlanView.phases(week.getValue()),
        open = week.getValue().contains(plan.days().getFirst()),
        content = @`
      @for(var day : week.getValue())
      !{var checklist = view.checklist(plan, day);}
      <section class="part">
        <h3>
          ${day.date().equals(plan.from()) ? "Today" : PlanView.date(day.date(), "EEEE")}
          !{var summary = checklist.lines().isEmpty() ? "" : " · " + checklist.summary();}
          <small>${PlanView.date(day.date(), "MMM d")}${summary}</small>
        </h3>
        <ul class="tasks">
          @for(var line : checklist.lines())
          !{var step = line.step();}
          @if(line.isOpenLesson())
          @template.study.plan.lesson-row(title = step.title(), address = step.address(), time = line.time())
          @elseif(line.done())
          <li class="done">
            <a href="${step.address()}">
              ${Icons.of("circle-check")}
              <span class="unseen">Done:</span>
              <span class="name">${step.title()}</span>
              <span class="time">${line.time()}</span>
            </a>
          </li>
          @else
          <li>
            !{var why = (reasons.of(step) + " " + view.lastTime(plan, day, step)).strip();}
            <a href="${step.address()}">
              <span class="name">${step.title()}@if(!why.isEmpty())<small class="why">${why}</small>@endif</span>
              <small>${view.kind(step)}</small>
              <span class="time">${step.minutes()} min</span>
            </a>
          </li>
          @endif
          @endfor
          @if(checklist.lines().isEmpty())<li class="done"><div>${Icons.of("circle-check")}<span class="name">You're done for the day</span></div></li>@endif
        </ul>
      </section>
      @endfor
    `)
    @endfor
  </div>
  @if(!shared.isEmpty())
  <div class="folds">
    @template.platform.html.fold(title = "Why these exercises?", id = "reasons", content = @`
    <div class="inside">
      @for(var reason : shared.entrySet())
      <h3>${reason.getKey()}</h3>
      <p>${String.join(" · ", reason.getValue())}</p>
      @endfor
    </div>`)
  </div>
  @endif
  @else
  @template.platform.html.panel(
      eyebrow = "Start here",
      note = "1 min",
      title = "When's your interview?",
      text = outcome instanceof PlanOutcome.Refused refused ? refused.sentence() : "Answer a few questions, and get a plan for every day until then.",
      sketch = ExerciseThumbnail.named("appointment"),
      actions = @`<a class="button primary big" href="/welcome">Make a plan</a>`)
  @endif

  <div class="folds">
    @if(outcome instanceof Plan plan)
    @template.platform.html.fold(title = "Your time", note = HumanFormat.count(plan.days().size(), "study day", "study days"), content = @`
    <div class="inside">
      <dl class="facts">@for(var fact : PlanView.facts(plan).entrySet())<div><dt>${fact.getKey()}</dt><dd>${fact.getValue()}</dd></div>@endfor</dl>
      @if(!plan.gaveWay().isEmpty())
      <h3>What's left out</h3>
      <ul class="plain-list">@for(var sentence : plan.gaveWay())<li>${sentence}</li>@endfor</ul>
      @endif
    </div>`)
    @for(var principles : view.reasons().principles())
    @template.platform.html.fold(title = principles.title(), note = principles.tally(), content = @`
    <ul class="tasks">
      @for(var each : principles.all())
      <li>
        <a href="${each.address()}">
          <span class="name">${each.theme().label()}@if(!each.stories().isEmpty())<small class="why">${each.words()}</small>@endif</span>
          @if(each.stories().isEmpty())<small>Write a story</small>@endif
        </a>
      </li>
      @endfor
    </ul>`)
    @endfor
    @endif
    @template.platform.html.fold(title = outcome instanceof Plan ? "Change your plan" : "Set every detail yourself", open = fields.hasComplaints(), content = @`
    <form method="post" action="/plan" class="inside" id="target" novalidate>
      <div class="fields">
        @template.platform.html.select(
            form = fields,
            name = "company",
            label = "Company",
            options = @`
              <option value="">A typical company</option>
              @for(var option : view.form().companies())
              <option value="${option.value()}" selected="${option.chosen()}">${option.label()}</option>
              @endfor
            `)
        @template.platform.html.select(
            form = fields,
            name = "level",
            label = "Level",
            options = @`
        @for(var option : view.form().levels())
        <option value="${option.value()}" selected="${option.chosen()}">${option.label()}</option>
        @endfor`)
        @template.platform.html.field(form = fields, name = "date", label = "Interview date", example = "Mar 12")
        @template.platform.html.field(form = fields, name = "hours", label = "Hours per day", hint = "Type 1, 3 for one hour on weekdays and three on weekends.")
        @template.platform.html.field(form = fields, name = "dates-off", label = "Dates off", example = "Dec 24, Dec 31", length = 2000)
        @template.platform.html.select(
            form = fields,
            name = "list",
            label = "Work through a list",
            options = @`
        @if(view.outcome().isPresent())
        <option value="none">No list</option>
        @else
        <option value="">Let Onsite choose</option>
        @endif
        @for(var option : view.form().lists())
        <option value="${option.value()}" selected="${option.chosen()}">${option.label()}</option>
        @endfor`)
      </div>
      <fieldset class="hours-by-day">
        <legend>Different hours on some days?</legend>
        @for(var day : view.form().days().entrySet())
        @template.platform.html.field(form = fields, name = day.getKey(), label = day.getValue(), length = 20)
        @endfor
      </fieldset>
      @template.study.plan.options(options = view.form().daysOff(), name = "off", legend = "Days off")
      @template.study.plan.options(options = view.form().languages(), name = "language", legend = "Languages")
      <details class="more">
        <summary>Skip topics you already know</summary>
        @template.study.plan.options(options = view.form().known(), name = "known", legend = "Topics")
      </details>
      <button class="big last">Save plan</button>
    </form>`)
    @template.platform.html.fold(
        title = "Exercises from other sites",
        note = view.own().isEmpty() ? "" : view.own().size() + " added",
        open = adding.hasComplaints(),
        content = @`
    <div class="inside" id="own">
      <p class="muted">They go into your plan. After you do one, open it here and say how it went.</p>
      <ul class="tasks">
        @for(var own : view.own())
        <li><div><a href="/own/${own.id()}">${own.name()}</a> <small>${view.topics().getOrDefault(own.topic(), own.topic())}</small> <span class="time">${own.minutes()} min</span>
          <form method="post" action="/plan/exercises/${own.id()}/remove"><button class="plain" aria-label="Remove ${own.name()}">Remove</button></form></div></li>
        @endfor
      </ul>
      <form method="post" action="/plan/exercises" novalidate>
        <div class="fields">
          @template.platform.html.field(form = adding, name = "name", label = "Name", length = 120)
          @template.platform.html.field(form = adding, name = "link", label = "Link", example = "https://…", length = 500)
          @template.platform.html.select(
              form = adding,
              name = "topic",
              label = "Topic",
              options = @`
                <option value="">None</option>
                @for(var option : view.form().known())
                <option value="${option.value()}"
                    selected="${option.value().equals(adding.value("topic"))}">${option.label()}</option>
                @endfor
              `)
          @template.platform.html.select(
              form = adding,
              name = "difficulty",
              label = "Difficulty",
              options = @`
                @for(var each : Difficulty.values())
                <option value="${each.id()}"
                    selected="${each.id().equals(adding.value("difficulty"))}">${HumanFormat.capitalize(each.id())}</option>
                @endfor
              `)
          @template.platform.html.field(form = adding, name = "minutes", label = "Minutes")
        </div>
        <button class="big">Add</button>
      </form>
    </div>`)
  </div>
  @if(outcome instanceof Plan)<p><a class="button" href="/plan.ics">${Icons.of("calendar")}Download calendar</a></p>@endif
</div>
`)
