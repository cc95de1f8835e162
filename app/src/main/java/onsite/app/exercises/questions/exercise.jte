@import onsite.app.platform.web.PageLayout
@import onsite.app.exercises.questions.SelfRatedExerciseView
@param PageLayout chrome
@param SelfRatedExerciseView view
@template.platform.web.layout(chrome = chrome, script = "rehearse.js", content = @`
<div class="page narrow sections">
  <header>
    <p class="trail">@if(view.asks().isPresent())<a href="/questions">Questions</a>@else<a href="/plan#own">Exercises from other sites</a>@endif <span>${view.about()}</span></p>
    <h1 class="spoken">${view.name()}</h1>
    @if(view.asks().isPresent())<div class="prose asked-aloud">${view.asks().get()}</div>@endif
    @if(!view.link().isEmpty())<p><a href="${view.link()}" target="_blank" rel="noopener noreferrer external">Open it in a new tab</a></p>@endif
    @if(view.pasted().isPresent())
    <form method="post" action="/mocks/pasted" class="row" id="pasted">
      <button name="question" value="${view.id()}">Start a mock round on it</button>
      <a href="${view.pasted().get()}">Edit or delete</a>
    </form>
    <p class="hint-line">It counts as practice, never toward readiness. The follow-up questions and points below are general ones.</p>
    @elseif(view.isProject())
    <form method="post" action="/mocks/project" class="row" id="project">
      <button name="question" value="${view.id()}">Start a mock round on it</button>
      <a href="/paste#resume">Get asked about your résumé</a>
    </form>
    @endif
  </header>
  @if(view.code().isPresent())<div class="prose code-face">${view.code().get()}</div>@endif
  @template.platform.practice.done(rate = view.rate())
  @template.platform.practice.clock(minutes = view.minutes(), primary = view.rate().next().isEmpty(), spoken = view.asks().isPresent())
  @template.platform.answers.slot(chrome = chrome, subject = view.asks().isPresent() ? view.id() : "")
  @if(view.stories().isPresent())@template.platform.answers.at-hand(stories = view.stories().get())@endif
  @if(view.asks().isPresent())
  <section aria-labelledby="after">
    <div class="list-head"><h2 id="after">After you've answered</h2></div>
    <div class="folds">
      @template.platform.practice.points(title = "Follow-up questions", lines = view.followUps())
      @template.platform.practice.points(title = "What a good answer covers", lines = view.touches())
      
    </div>
  </section>
  @endif
  @template.platform.practice.rate(rate = view.rate())
</div>
`)
