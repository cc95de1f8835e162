@import onsite.app.career.stories.TopicStatus
@import onsite.app.platform.web.PageLayout
@import onsite.app.platform.html.Icons
@import onsite.app.platform.html.ExerciseThumbnail
@import onsite.exercise.text.HumanFormat
@import onsite.app.career.stories.StoriesView
@param PageLayout chrome
@param StoriesView view
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page narrow sections">
  <header>
    <p class="trail"><a href="/questions">Questions</a></p>
    <h1>Your stories</h1>
    <p class="lead">You need about six. Each one can answer several questions. <a href="/stories/ask">Ask me a random one</a></p>
  </header>
  @if(view.removed().isPresent())
  <form method="post" action="/stories/${view.removed().get().id()}/restore" class="notice row" role="status">You deleted “${view.removed().get().title()}”. <button class="link">Undo</button></form>
  @endif
  @if(view.next().isPresent())
  !{var next = view.next().get();}
  @template.platform.html.panel(
      eyebrow = view.stories().isEmpty() ? "Start here" : "Up next",
      note = "15 min",
      title = next.name(),
      text = next.asks(),
      sketch = ExerciseThumbnail.named("story"),
      size = "low",
      actions = @`<a class="button primary big" href="/stories/new?question=${next.question()}">Write the story</a>`)
  @endif
  <section aria-labelledby="all">
    @if(view.stories().isEmpty())
    <div class="list-head"><h2 id="all">What a good story sounds like</h2></div>
    @template.platform.answers.story(story = view.example())
    @else
    <div class="list-head"><h2 id="all">${HumanFormat.count(view.stories().size(), "story", "stories")}</h2><a href="/stories/new">Write another</a></div>
    <div class="folds">
      @for(var told : view.stories())
      !{var open = told.equals(view.open().get());}
      @template.platform.html.fold(title = told.title(), note = told.note(), open = open, id = open ? "story" : null, content = @`<div class="inside">
        <p class="hint-line aloud">
          @if(!told.story().toFix().isEmpty())
          ${told.story().toFix()}.
          @endif
          @if(told.uses() > 0)
          You use it for ${HumanFormat.count(told.uses(), "topic", "topics")}.
          @endif
          ${told.story().aloud()}
        </p>
        @template.platform.answers.story(story = told.story())
        @if(told.words().isPresent())@template.platform.answers.feedback(
            view = told.words().get(),
            id = "reading-" + told.id(),
            invitation = "This story has no feedback yet.")@endif
        <form class="row" method="post" action="/stories/${told.id()}/remove">
          <a class="button" href="/story/${told.id()}">${Icons.of("mic")}Practice telling it</a>
          <a class="button" href="/stories/${told.id()}">Edit</a>
          <button class="plain">Delete</button>
        </form>
      </div>`)
      @endfor
    </div>
    @endif
    @if(!view.overused().isEmpty())<p class="hint-line">${view.overused()}</p>@endif
  </section>
  @if(!view.examples().isEmpty())
    <section aria-labelledby="examples">
      <div class="list-head"><h2 id="examples">The same story, told weakly and told well</h2></div>
      <p class="row">@for(var each : view.examples())<a href="${each.address()}">${each.story().name()}</a> @endfor</p>
    </section>
  @endif
  <section aria-labelledby="gaps">
    <div class="list-head"><h2 id="gaps">${view.coverage()}</h2></div>
    @if(!view.stories().isEmpty())
    !{var first = view.groups().getFirst();}
    <p class="hint-line" id="lacking">
      A story is good once its feedback gives it a yes, and finds the topic in it.
      @if(!first.lacking().isEmpty())
      !{boolean lacksAll = first.lacking().size() == first.rows().size();}
      ${first.name()} without a good story: ${lacksAll ? "all of them" : String.join("; ", first.lacking())}.
      @endif
    </p>
    @endif
    <div class="folds">
      @for(var group : view.groups())
      @template.platform.html.fold(title = group.name(), note = group.covered(), content = @`<ul class="tasks">
        @for(var row : group.rows())
        !{boolean good = row.status() == TopicStatus.GOOD;}
        <li class="${good ? "done" : null}">
          <a href="${row.address()}">${Icons.of(good ? "circle-check" : "circle")}<span class="name">${row.topic().name()}</span>
            @if(!row.stories().isEmpty())<small>${String.join(", ", row.stories().stream().map(story -> story.title()).toList())}</small> @endif<span class="time">${row.label()}</span></a>
        </li>
        @endfor
      </ul>`)
      @endfor
    </div>
  </section>
</div>
`)
