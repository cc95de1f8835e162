@import onsite.exercise.text.HumanFormat
@param onsite.app.platform.web.PageLayout chrome
@param onsite.app.study.lists.ListView view
!{var problems = view.problems().orElse(null);}
@template.platform.web.layout(chrome = chrome, script = "list.js", content = @`
<div class="page">
  @template.platform.practice.tabs(chrome = chrome, current = view.area().address())
  <h1 class="${view.next().isPresent() ? "unseen" : null}"><span id="list-title">${view.title()}</span></h1>
  @if(view.next().isPresent())@template.platform.registry.next(next = view.next().get(), first = view.fresh())@endif
  @if(view.mistakes() > 0)
  <p class="notice warn">Some problems are missing because their files contain ${view.mistakes() == 1 ? "a mistake" : view.mistakes() + " mistakes"}. <a href="/setup#content">See what to fix</a></p>
  @endif
  @if(view.area().size() == 0)
  @template.platform.html.empty(
      title = "No exercises yet",
      text = "The content folder has none of this kind. Setup shows what Onsite found there.",
      action = "Open Setup",
      address = "/setup")
  @else
  <div class="listing">
    @if(problems != null)@template.study.lists.filters(list = problems)@endif
    <div id="results">
      <p class="list-links">
        @if(!view.isEmpty())<span id="count" class="muted">${view.count()}</span>@endif
        @if(view.filtered())<a href="/problems">Clear filters</a>@else@for(var link : view.area().listing().links())<a class="${problems == null ? "button" : null}"
          href="${link.address()}">${link.name()}</a>@endfor@endif
        @if(problems != null && !problems.rows().isEmpty())<a id="random" href="${problems.query().randomAddress()}"
          title="Opens one of these problems, preferably one you haven't solved (R)">Random problem</a>@endif
      </p>
      @if(problems != null && !problems.advice().isEmpty())<p class="lead">${problems.advice()}</p>@endif
      @if(view.reading().isPresent())
      !{var reading = view.reading().get();}
      <p class="lead" id="own-list">
        From your list <a href="/lists/${reading.id()}">${problems.own().get().name()}</a>.
        @if(!reading.unplaced().isEmpty())
        <a href="/lists/${reading.id()}#unplaced">Check ${HumanFormat.count(reading.unplaced().size(), "line")}</a> that Onsite couldn't identify.
        @endif
      </p>
      @template.study.lists.order(reading = reading, back = problems.query().address())
      @endif
      @if(view.filtered() && view.isEmpty())
      <div id="count">@template.platform.html.empty(title = "No matches", text = "No problem matches all of these filters. Try removing one.")</div>
      @endif
      <div class="folds">
        @if(view.path().isPresent())@template.study.lists.path(view = view.path().get())@endif
        @for(var chapter : view.chapters().items())
        @template.platform.html.fold(title = chapter.name(), note = chapter.tally(), unit = chapter.unit(), open = chapter.open(), id = chapter.id(), content = @`
          @if(view.pictures())
          @template.study.lists.tiles(items = chapter.page().items())
          @else
          @template.study.lists.some(page = chapter.page(), name = chapter.name(), most = view.filtered() ? chapter.page().total() : 10)
          @endif
          @if(chapter.rest().isPresent())<p><a href="${chapter.rest().get()}">See the whole deck</a></p>@endif
        `)
        @endfor
      </div>
      @template.platform.html.pager(links = view.chapters().links(), name = view.title())
      @if(view.ordered().isPresent())@template.study.lists.ordered(view = view.ordered().get(), name = view.title())@endif
      @if(problems != null && problems.source().isPresent())<p class="hint-line">Source: ${problems.source().get()}.</p>@endif
    </div>
  </div>
  @endif
</div>
`)
