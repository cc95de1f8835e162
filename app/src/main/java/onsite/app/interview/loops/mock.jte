@import onsite.app.platform.web.PageLayout
@import onsite.app.platform.html.Icons
@import onsite.app.interview.loops.LoopView
@param PageLayout chrome
@param LoopView view
!{var rounds = view.rounds(); var current = rounds.stream().filter(LoopView.Round::next).findFirst();}
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page beside debrief">
  <section aria-labelledby="state">
    <p class="muted">${view.loop().company()} mock interview, ${view.loop().loop().level().label()}, ${view.length()}</p>
    <h1 id="state">${rounds.getFirst().address().isEmpty() ? view.loop().name() : view.state()}</h1>
    @if(!view.reasons().isEmpty())<p class="lead" id="reasons">${String.join(" ", view.reasons())}</p>@endif
    @if(!view.caveats().isEmpty())
      <ul class="plain-list" id="caveats" aria-label="What the decision rests on">@for(String line : view.caveats())<li>${line}</li>@endfor</ul>
    @endif
    @if(current.isPresent())
    !{var next = current.get();}
    @template.platform.html.panel(
        eyebrow = "Up next",
        note = next.minutes() + " min",
        size = "low",
        title = next.name(),
        sketch = onsite.app.platform.html.ExerciseThumbnail.named("mock"),
        text = next.action().equals("Start") ? "The clock starts right away." : "",
        actions = @`
          <form method="post" action="/mocks/${view.loop().id().text()}/rounds/${next.number()}">
            <button class="primary big" aria-label="${next.action()}: round ${next.number()}">${next.action()}</button>
          </form>
        `)
    @endif
    <ol class="tasks rounds" id="rounds" aria-label="Rounds">@for(var round : rounds)
      <li class="${round.next() ? "now" : round.passed() ? "passed" : round.icon().equals("circle-x") ? "failed" : null}"><div>
        ${Icons.of(round.icon())}
        <p>
          @if(round.address().isEmpty())
          <span class="name">${round.name()}</span>
          @else
          <span class="name"><a href="${round.address()}">${round.name()}</a></span>
          @endif
          @for(String line : round.lines())
          <span class="hint-line">${line}</span>
          @endfor
        </p>
        <span class="time">${round.state()}</span>
        @if(round.again())
        <form method="post" action="/mocks/${view.loop().id().text()}/rounds/${round.number()}">
          <button class="small" name="again" value="yes" aria-label="Try again: round ${round.number()}" title="The decision still uses your first try">Try again</button>
        </form>
        @endif
      </div></li>
    @endfor</ol>
    @if(!view.firstTries().isEmpty())
      <p class="row hint-line" id="first-tries">@for(var first : view.firstTries())<a href="${first.address()}">Your first try at round ${first.plan().number()}</a> @endfor</p>
    @endif
  </section>
  <aside class="stack wide">
    @if(current.isPresent() && view.hasInterviewer())@template.interview.mock.models(chrome = chrome)@endif
    @if(!view.withoutStory().isEmpty())
    <section aria-labelledby="stories"><h2 id="stories">Stories to write</h2>
    <ul class="shortcuts">@for(var question : view.withoutStory())<li><a href="/stories/new?question=${question.slug().text()}">${question.name()}</a></li>@endfor</ul></section>
    @endif
    <section class="stack" aria-labelledby="about">
    <h2 id="about">${view.friend().isEmpty() ? "About this interview" : "Getting a decision"}</h2>
    @if(!view.friend().isEmpty())<p id="friend" class="muted">${view.friend()}</p>@endif
    @if(!view.tips().isEmpty())
    <details class="more"><summary>Tips for ${view.loop().company()}</summary><ul class="plain-list">@for(String line : view.tips())<li>${line}</li>@endfor</ul></details>
    @endif
    <details class="more"><summary>How Onsite decides</summary>
      <p>
        Onsite measures code and drawings.
        Your words get a grade from a language model or a friend, and a round gets the lowest grade of its parts. Only your first try at each round counts.
        Companies don't publish how they decide, so the rules are our own.
      </p>
      <p class="hint-line">To get the same questions again, use question set ${view.loop().loop().seed()}.</p>
    </details>
    !{var delete = onsite.app.platform.web.TrashLink.deleteDebriefed(chrome.path());}
    @if(delete.isPresent())<p class="hint-line"><a href="${delete.get()}">Delete this loop…</a></p>@endif
    </section>
  </aside>
</div>
`)
