@import onsite.app.codereview.CodeReviewStartView
@import onsite.app.web.PageLayout
@param PageLayout chrome
@param CodeReviewStartView view
@template.web.layout(chrome = chrome, content = @`
<div class="page beside">
  <section class="next" aria-labelledby="next">
    <div>
      <p class="eyebrow">Code review <span>${view.exercise().minutes()} min</span></p>
      <h1 id="next">Is it done?</h1>
      <p>${view.exercise().text()}</p>
      <form class="row" method="post">
        @if(view.open().isPresent())<a class="button primary big" href="${view.open().get()}">Continue</a>@endif
        @for(var language : view.languages())
        !{boolean first = view.open().isEmpty() && language.equals(view.languages().getFirst());}
        <button name="language" value="${language.id()}" class="${first ? "primary big" : "big"}">${first ? "Start" : "Or"} in ${language.label()}</button>
        @endfor
      </form>
    </div>
    @template.web.sketch(sketch = onsite.app.web.ExerciseThumbnail.of(view.exercise()))
  </section>
  <section aria-labelledby="how">
    <div class="list-head"><h2 id="how">How it works</h2></div>
    <ul class="steps">
      <li><b>Read a colleague's code.</b> About one program in three is right.</li>
      @if(view.threads())
      <li><b>Merge it, or fix it.</b> A fix that passes every test proves that you found the bug. Change as little as you can.</li>
      <li><b>See it break.</b> Onsite shows you the order of threads that does it.</li>
      @else
      <li><b>Merge it, or prove your point.</b> Give an input that it gets wrong, or say how its time grows.</li>
      <li><b>Repair it.</b> Change as little as you can.</li>
      @endif
    </ul>
  </section>
  @if(!view.past().isEmpty())
  <aside aria-labelledby="past">
    <div class="list-head"><h2 id="past">Look back</h2></div>
    <ul class="shortcuts">@for(var past : view.past())<li><a href="${past.address()}">${past.headline()}</a> <span><time datetime="${past.at().iso()}" title="${past.at().exact()}">${past.at().words()}</time></span></li>@endfor</ul>
  </aside>
  @endif
</div>
`)
