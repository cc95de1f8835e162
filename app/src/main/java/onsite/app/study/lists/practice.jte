@import onsite.app.platform.practice.RankedRecommendations
@param onsite.app.platform.web.PageLayout chrome
@param onsite.app.study.lists.PracticeHomeView view
@template.platform.web.layout(chrome = chrome, script = "list.js", content = @`
<div class="page">
  <h1>Practice</h1>
  <div class="timed">
    <form action="/practice" id="choices">
      <fieldset class="row">
        <legend class="unseen">Minutes you have</legend>
        <span aria-hidden="true">I have</span>
        <span class="languages">@for(int minutes : RankedRecommendations.MINUTES)<label><input type="radio" name="minutes" value="${minutes}"
          checked="${view.minutes().orElse(0) == minutes}"><span>${minutes}</span></label>@endfor</span>
        <span aria-hidden="true">min</span>
        <noscript><button>Show</button></noscript>
      </fieldset>
    </form>
    <div id="results">
      @if(view.next().isPresent())
      @template.platform.registry.next(next = view.next().get())
      @elseif(view.minutes().isPresent())
      <div id="count">@template.platform.html.empty(title = "Nothing fits in " + view.minutes().get() + " minutes", text = "Choose more time, or pick an exercise below.")</div>
      @endif
    </div>
  </div>
  @template.study.lists.area-tiles(tiles = view.tiles(), label = "Kinds of exercises")
  @if(!view.folded().isEmpty())
    <div class="folds other-areas">
      @template.platform.html.fold(title = "More", note = view.foldedNames(), id = "more", open = view.tiles().isEmpty(), content = @`
        @template.study.lists.area-tiles(tiles = view.folded(), label = "More kinds of exercises")
      `)
    </div>
  @endif
  <p class="tomorrow">${onsite.app.platform.html.Icons.of("book-open")}<span>New to a topic? <a href="/lessons">Start with a ten-minute lesson</a></span></p>
</div>
`)
