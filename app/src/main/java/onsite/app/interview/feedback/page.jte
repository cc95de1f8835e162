@param onsite.app.platform.web.PageLayout chrome
@param onsite.app.interview.feedback.FeedbackView view
!{String grade = view.debrief().filter(it -> it.counts()).map(it -> it.label() + ".").orElse("Not graded yet.");}
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page narrow sections debrief">
  <header id="result">
    <p class="trail"><a href="${view.subject().address()}">${view.subject().title()}</a></p>
    <h1 id="outcome">${grade}</h1>
    @if(!view.level().isEmpty())<p class="lead" id="level">${view.level()}</p>@endif
  </header>
  @template.interview.feedback.text(view = view)
  @template.interview.feedback.coach(view = view)
  <div class="folds">
    @template.platform.answers.fold(
        title = "What you said",
        id = "conversation",
        content = @`@template.interview.feedback.lines(timeline = view.subject().round().timeline())`)
  </div>
  <p><a class="button" href="${view.subject().address()}">Go back</a></p>
</div>
`)
