@import onsite.app.platform.web.PageLayout
@import onsite.app.career.stories.RehearsalView
@param PageLayout chrome
@param RehearsalView view
@template.platform.web.layout(chrome = chrome, script = "rehearse.js", content = @`
<div class="page narrow sections">
  <header>
    <p class="trail"><a href="/stories?open=${view.id()}">Your stories</a></p>
    @if(view.prompt().isPresent())
    <h1 class="spoken">${view.prompt().get().asks()}</h1>
    <p class="lead">Tell “${view.story().title()}” from memory. @if(view.hasOthers())<a href="/story/${view.id()}">Ask me something else</a>@endif</p>
    @else
    <h1 class="spoken">${view.story().title()}</h1>
    <p class="lead">Tell this story. <a href="/stories/${view.id()}">Choose the questions it answers</a>, and Onsite will ask them.</p>
    @endif
  </header>
  @template.platform.practice.done(rate = view.rate())
  @template.platform.practice.clock(minutes = 2, primary = view.rate().next().isEmpty())
  @template.platform.answers.slot(chrome = chrome, subject = "story:" + view.id())
  <div class="folds">
    @template.platform.html.fold(title = "Your story", content = @`@template.platform.answers.story(story = view.story())`)
    @template.platform.practice.points(title = "Follow-up questions", lines = view.followUps())
  </div>
  @template.platform.practice.rate(rate = view.rate())
</div>
`)
