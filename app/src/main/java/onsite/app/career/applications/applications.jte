@import java.util.List
@import java.util.Locale
@import onsite.exercise.interview.HiringProcess
@import onsite.app.platform.web.PageLayout
@import onsite.app.platform.html.Icons
@import onsite.app.platform.html.ExerciseThumbnail
@import onsite.exercise.text.HumanFormat
@import onsite.app.career.applications.BoardView
@param PageLayout chrome
@param BoardView view
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page jobs">
  @template.career.applications.tabs(current = "/applications")
  <h1 class="unseen">Applications</h1>
  <div id="changed" role="status" hidden="${view.changed().isEmpty() && view.removed().isEmpty()}">
    @if(view.removed().isPresent())
    !{var removed = view.removed().get();}
    <form method="post" action="/applications/${removed.id()}/restore" class="notice row">
      <span id="changed-words" tabindex="-1" autofocus>You removed ${removed.company()}.</span>
      <input type="hidden" name="at" value="${String.valueOf(removed.at())}">
      <button class="small" aria-describedby="changed-words">${Icons.of("undo-2")}Undo</button>
    </form>
    @elseif(view.changed().isPresent())
    !{var changed = view.changed().get();}
    <form method="post" action="/applications/${changed.id()}/undo" class="notice row" data-parts="changed next-step board" data-focus="board-title">
      <span id="changed-words" tabindex="-1" autofocus>${changed.words()}</span>
      <input type="hidden" name="at" value="${String.valueOf(changed.at())}">
      <button class="small" id="undo" aria-describedby="changed-words">${Icons.of("undo-2")}Undo</button>
      @if(changed.needsDate())<a href="/applications/${changed.id()}#dates">Add the date</a>@endif
    </form>
    @endif
  </div>
  <div id="next-step">
    @if(view.next().isEmpty())
    @template.platform.html.panel(
        eyebrow = "No applications yet",
        title = "Where did you apply?",
        text = "Onsite reminds you when to follow up, and writes the emails for you.",
        sketch = ExerciseThumbnail.named("letter"),
        actions = @`@template.career.applications.adding(view = view)`)
    @else
    !{var next = view.next().get();}
    @template.platform.html.panel(
        eyebrow = next.eyebrow(),
        note = next.aside(),
        title = next.title(),
        text = next.text(),
        sketch = ExerciseThumbnail.named(next.sketch()),
        actions = @`
          <a class="button primary big"
              href="${next.links().getFirst().address()}">${next.links().getFirst().label()}</a>
          @for(var other : next.links().subList(1, next.links().size()))
          <a class="or" href="${other.address()}">${other.label()}</a>
          @endfor
        `)
    @endif
  </div>
  <div id="board">
    @if(view.next().isPresent())
    <div class="list-head">
      <h2 id="board-title" tabindex="-1">${view.open() == 0 ? "Your applications" : HumanFormat.count(view.open(), "open application", "open applications")}</h2>
      <a href="/applications.ics">Download calendar</a>
    </div>
    <div class="board">
      @for(var column : view.columns())
      <section aria-labelledby="stage-${column.stage().id()}">
        <h3 id="stage-${column.stage().id()}">${column.stage().label()}</h3>
        <ul>@for(var card : column.cards())
          <li class="${card.due() ? "due" : null}">
            <a href="/applications/${card.id()}">
              <b>${card.company()}</b>
              @if(!card.role().isEmpty())
              <span>${card.role()}</span>
              @endif
              @for(var line : card.lines())
              <span>${line.what()}</span>
              <span class="${line.due() ? "when" : null}">@if(line.due())${Icons.of("circle-dot")} @endif${line.when()}</span>
              @endfor
            </a>
            @if(card.to().isPresent())
            <form method="post" action="/applications/${card.id()}/move" data-parts="changed next-step board" data-focus="undo">
              <input type="hidden" name="to" value="${card.to().get().id()}">
              <button class="plain"><span>Move <span class="unseen">${(card.company() + " " + card.role()).strip()}</span> to ${card.to().get().label()}</span>${Icons.of("arrow-right")}</button>
            </form>
            @endif
          </li>
        @endfor</ul>
      </section>
      @endfor
    </div>
    <h2 id="add">Add an application</h2>
    @template.career.applications.adding(view = view)
    @endif
    <div class="folds">
      @if(!view.ended().isEmpty())
      !{int firstDue = view.ended().stream().map(each -> each.due().isEmpty()).toList().indexOf(false);}
      !{var ended = chrome.paging().page(view.ended(), "/applications#closed", Math.max(0, firstDue));}
      @template.platform.html.fold(
          id = "closed",
          title = "Closed applications",
          note = String.valueOf(view.ended().size()),
          open = firstDue >= 0 || ended.requested(),
          content = @`
      <ul class="inside shortcuts">@for(var each : ended.items())
        <li><a href="/applications/${each.id()}">${each.company()}</a> <span>@if(!each.due().isEmpty())<b>${each.due()} today.</b> @endif${each.how()}, ${each.when()}</span></li>
      @endfor</ul>
      @template.platform.html.pager(links = ended.links(), name = "Closed applications")`)
      @endif
      @if(!view.odds().isEmpty())
      @template.platform.html.fold(title = "Your odds so far", content = @`
      <div class="inside">
        <dl class="pairs">
          @for(var chance : view.odds())
          <div>
            <dt>
              <b>${chance.own().stage().label()} to ${chance.to().label().toLowerCase(Locale.ROOT)}.</b> ${chance.words()}
            </dt>
            <dd>${chance.count()}</dd>
          </div>
          @endfor
        </dl>
        <p class="hint-line">Applications you're still waiting to hear about don't count yet. After 30 days without news, they count as a no.</p>
          !{var benchmarks = view.usual().map(HiringProcess::benchmarks).orElse(List.of());}
          @if(!benchmarks.isEmpty())
            <h3>How other applicants did</h3>
            <ul class="plain-list" id="benchmarks">
              @for(var each : benchmarks)
                <li><b>${each.name()}.</b> ${each.says()} <span class="muted">(${each.credit()})</span></li>
              @endfor
            </ul>
            <p class="hint-line">These numbers come from makers of recruiting software, and cover all kinds of jobs. Yours may be very different.</p>
          @endif
      </div>`)
      @endif
      @if(view.usual().isPresent())
      !{var usual = view.usual().get();}
      @template.platform.html.fold(title = "How hiring usually works", note = usual.weeks() + " weeks", content = @`
      <div class="inside">
        <dl class="pairs">
          @for(var stage : usual.stages())
          <div>
            <dt><b>${stage.name()}.</b> ${stage.happens()}</dt>
            <dd>${stage.waitDays().map(days -> "Wait " + days + " days").orElse("")}</dd>
          </div>
          @endfor
        </dl>
        @for(var note : usual.notes())<p class="hint-line">${note}</p>@endfor
      </div>`)
      @endif
    </div>
  </div>
</div>
`)
