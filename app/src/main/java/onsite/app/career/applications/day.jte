@import onsite.app.platform.web.PageLayout
@import onsite.app.platform.html.Icons
@import onsite.app.platform.html.ExerciseThumbnail
@import onsite.app.career.applications.InterviewDayView
@param PageLayout chrome
@param InterviewDayView view
!{var day = view.day(); var breath = day.breathing();}
@template.platform.web.layout(chrome = chrome, script = "breathing.js", content = @`
<div class="page beside jobs">
  @template.career.applications.tabs(current = "/day")
  <div class="whole breathing" data-in="${breath.in()}" data-hold="${breath.hold()}" data-out="${breath.out()}" data-empty="${breath.holdEmpty()}" data-rounds="${breath.rounds()}">
    <h1 class="unseen">Interview day</h1>
    @template.platform.html.panel(
        eyebrow = view.interview(),
        note = view.when(),
        title = "Breathe first",
        text = view.instructions(),
        sketch = ExerciseThumbnail.named("breath"),
        actions = @`<button type="button" class="primary big" data-do="breathe" hidden>Start</button><progress max="100" value="0" aria-label="This breath" hidden></progress>`)
  </div>
  <section aria-labelledby="lists">
    <div class="list-head"><h2 id="lists">Checklists</h2></div>
    <div class="folds">
      @for(var list : day.lists())
      @template.platform.html.fold(title = list.name(), id = list.id(), open = view.isNow(list), content = @`
      <div class="inside">
        <ul class="checks">@for(var each : list.dos())<li><label><input type="checkbox"> ${each}</label></li>@endfor</ul>
        @if(!list.donts().isEmpty())<p class="muted"><b>Avoid:</b> ${String.join(" ", list.donts())}</p>@endif
      </div>`)
      @endfor
      @if(!day.reframes().isEmpty())
      @template.platform.html.fold(
          title = "When you feel anxious",
          content = @`<div class="inside">@for(var each : day.reframes())<p><b>“${each.thought()}”</b><br>${each.kinder()}</p>@endfor</div>`)
      @endif
    </div>
  </section>
  <aside aria-labelledby="wins">
    <div class="list-head"><h2 id="wins">Your wins</h2></div>
    @if(view.wins().isEmpty())<p class="muted">No wins yet. Write down one a week, and read them on the morning of your interview.</p>@endif
    !{var wins = chrome.paging().page(view.wins(), "/day#wins");}
    <ul class="notes">@for(var noted : wins.items())
      <li>
        <p>${noted.text()} <time datetime="${noted.at().iso()}" title="${noted.at().exact()}" class="hint-line nowrap">${noted.at().words()}</time></p>
        <form method="post" action="/day/wins/${noted.id()}/strike">
          <button class="plain square" aria-label="Remove: ${noted.text()}">${Icons.of("x")}</button>
        </form>
      </li>
    @endfor</ul>
    @template.platform.html.pager(links = wins.links(), name = "Your wins")
    <form method="post" action="/day/wins" class="fields">
      @template.platform.html.field(form = view.win(), name = "text", label = view.question(), length = 500)
      <p><button>Add a win</button></p>
    </form>
  </aside>
</div>
`)
