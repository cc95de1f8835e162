@import onsite.app.platform.answers.AnswerLevel
@param onsite.app.platform.web.PageLayout chrome
@param onsite.app.platform.answers.StoryExampleView view
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page sections">
  <header>
    <p class="trail"><a href="/stories">Stories</a></p>
    <h1 class="spoken">${view.story().asks()}</h1>
    <p class="lead">We invented this story, so don't borrow it. Both answers are about the same event.</p>
  </header>
  <div class="compared">
    <div><h2>Told weakly</h2>@template.platform.answers.telling(pieces = view.weak())</div>
    <div><h2>Told well</h2>@template.platform.answers.telling(pieces = view.strong())</div>
  </div>
  <section class="stack" aria-labelledby="differences">
    <h2 id="differences">What changed</h2>
    @template.platform.answers.differences(story = view.story())
  </section>
  @if(view.story().levels().isPresent())
  !{var levels = view.story().levels().get();}
  <section class="stack prose" aria-labelledby="levels">
    <h2 id="levels">One question at three levels</h2>
    <p>The interviewer asks: “${levels.asks()}”</p>
    @for(var level : AnswerLevel.values())
    <h3 id="${level.anchor()}">${level.heading()}</h3>
    <blockquote><p>${level.in(levels).answer()}</p></blockquote>
    <p>${level.in(levels).shows()}</p>
    @endfor
  </section>
  @endif
</div>
`)
