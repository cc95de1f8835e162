@import onsite.app.exercises.codereview.CodeReviewStartView
@import onsite.app.platform.web.PageLayout
@param PageLayout chrome
@param CodeReviewStartView view
!{var start = view.start();}
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page beside">
  <section class="next" aria-labelledby="next">
    <div>
      <p class="eyebrow">Code review <span>${start.exercise().minutes()} min</span></p>
      <h1 id="next">Would you merge it?</h1>
      <p>${start.exercise().text()}</p>
      <form class="row" method="post">
        @if(start.open().isPresent())<a class="button primary big" href="${start.open().get().address()}">Continue</a>@endif
        @for(var language : view.languages())
        !{boolean first = start.open().isEmpty() && language.equals(view.languages().getFirst());}
        <button name="language" value="${language.id()}" class="${first ? "primary big" : "big"}">${first ? "Start" : "Or"} in ${language.label()}</button>
        @endfor
      </form>
    </div>
    @template.platform.html.sketch(sketch = onsite.app.platform.html.ExerciseThumbnail.of(start.exercise()))
  </section>
  <section aria-labelledby="how">
    <div class="list-head"><h2 id="how">How it works</h2></div>
    <ul class="steps">
      <li><b>Read the diff.</b> Any of the three can be right, but not all of them.</li>
      <li><b>Comment on lines,</b> and mark what blocks the merge. If code is missing, comment where it belongs. Blocking the merge over code that's right costs points, and other comments are free.</li>
      <li><b>Back up each blocking comment</b> with an input or a fix. Or have a model or a friend check your words afterward.</li>
    </ul>
  </section>
  @template.platform.lifecycle.past(start = start)
  @template.platform.lifecycle.retired(links = view.retired())
</div>
`)
